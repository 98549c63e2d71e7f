package io.lifeboat.cluster.hunt;

import static io.lifeboat.cluster.hunt.DrawnStep.DURATION;
import static io.lifeboat.cluster.hunt.Moves.TARGET;

import java.util.List;

/**
 * A node is away, the cluster changes meanwhile, and the node returns at a bad moment. Most faults
 * of consensus need a node that acts on old knowledge, and independent random steps rarely give one
 * the chance.
 */
final class NodeOutage {
  /** How the node is taken away. */
  enum Cause {
    ISOLATE(4),
    PARTITION(2),
    KILL(1),
    STOP(1),
    FREEZE(1);

    private final int weight;

    Cause(int weight) {
      this.weight = weight;
    }

    int weight() {
      return weight;
    }
  }

  private final PlanDraft draft;
  private final Cause way;
  private final String node;
  private final boolean targetsLeader;

  private NodeOutage(PlanDraft draft, Cause way) {
    this.draft = draft;
    this.way = way;
    String leader = draft.knownLeader();
    targetsLeader = draft.dice.chance(50);
    node = targetsLeader ? leader : draft.pickFollower();
  }

  /**
   * Draws the steps.
   *
   * @param meanwhile draws what the node misses
   */
  static void draw(PlanDraft draft, Cause way, Runnable meanwhile) {
    new NodeOutage(draft, way).draw(meanwhile);
  }

  private void draw(Runnable meanwhile) {
    int fault = addOutageStep();
    draft.setAbsentNode(node);
    long returnMs = draft.nowMs() + draft.randomMs(300, 550);
    draft.extendFaultsUntil(returnMs);
    // A leader that was just cut off still accepts commands that it can no longer commit.
    boolean unaware =
        targetsLeader && (way == Cause.ISOLATE || way == Cause.PARTITION) && draft.dice.chance(80);
    if (unaware) {
      draft.advanceTime(10);
    } else if (targetsLeader) {
      draft.forgetLeader();
    } else {
      draft.advanceTime(0, 100);
    }
    meanwhile.run();
    draft.advanceTime(Math.max(returnMs - draft.nowMs(), draft.randomMs(100, 200)));
    if (targetsLeader) {
      draft.forgetLeader();
    }
    addReturnSteps(fault);
    draft.setAbsentNode(null);
    draft.forgetLeader();
  }

  private int addOutageStep() {
    return way == Cause.PARTITION
        ? draft.addStep("partition", "groups", List.of(List.of(node), List.of("rest")))
        : draft.addStep(Json.externalName(way), TARGET, node);
  }

  /** A former leader tends to get its role back, and a former follower tends to be needed. */
  private void addReturnSteps(int fault) {
    Dice dice = draft.dice;
    boolean leaderDies = dice.chance(targetsLeader ? 10 : 55);
    boolean allCrash = !leaderDies && dice.chance(targetsLeader ? 10 : 60);
    if (leaderDies) {
      draft.awaitCommands();
      killMinorityWithLeader();
    } else if (allCrash) {
      draft.addStep("kill", TARGET, "all", DURATION, draft.randomMs(30, 100));
    }
    boolean stands = !allCrash && dice.chance(targetsLeader ? 70 : 15);
    if (stands && targetsLeader && way != Cause.KILL && way != Cause.STOP) {
      draft.addStep("step-down", TARGET, node);
    }
    rejoin(fault);
    if (stands) {
      draft.addStep("force-election", TARGET, node);
    }
    if (leaderDies) {
      draft.addStep("await-recovery");
      draft.addStep("start", TARGET, "killed");
    } else if (dice.chance(targetsLeader ? 40 : 15)) {
      draft.advanceTime(stands ? 400 : 200, 500);
      draft.addStep("transfer-leadership", TARGET, node);
    }
  }

  private void killMinorityWithLeader() {
    draft.addStep("kill", TARGET, "leader");
    for (int down = 1; down < (draft.size() - 1) / 2; down++) {
      draft.addStep("kill", TARGET, draft.pickFollower());
    }
  }

  private void rejoin(int fault) {
    switch (way) {
      case ISOLATE -> draft.addStep("rejoin", TARGET, node);
      case PARTITION -> draft.addStep("revert", DrawnStep.REVERTED, fault);
      case KILL, STOP -> draft.addStep("start", TARGET, node);
      case FREEZE -> draft.addStep("unfreeze", TARGET, node);
    }
  }
}
