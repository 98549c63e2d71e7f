package io.lifeboat.cluster.hunt;

import static io.lifeboat.cluster.hunt.DrawnStep.DURATION;
import static io.lifeboat.cluster.hunt.Moves.TARGET;

import java.util.List;

/**
 * A node is away, the cluster changes meanwhile, and the node returns at a bad moment. Most faults
 * of consensus need a node that acts on old knowledge, and independent random steps rarely give one
 * the chance.
 */
final class Absence {
  /** How the node is taken away. */
  enum Way {
    ISOLATE(4),
    PARTITION(2),
    KILL(1),
    STOP(1),
    FREEZE(1);

    private final int weight;

    Way(int weight) {
      this.weight = weight;
    }

    int weight() {
      return weight;
    }
  }

  private final Draft draft;
  private final Way way;
  private final String node;
  private final boolean led;

  private Absence(Draft draft, Way way) {
    this.draft = draft;
    this.way = way;
    String leader = draft.knownLeader();
    led = draft.dice.chance(50);
    node = led ? leader : draft.follower();
  }

  /**
   * Draws the steps.
   *
   * @param meanwhile draws what the node misses
   */
  static void draw(Draft draft, Way way, Runnable meanwhile) {
    new Absence(draft, way).draw(meanwhile);
  }

  private void draw(Runnable meanwhile) {
    int fault = leave();
    draft.absent(node);
    long returnMs = draft.nowMs() + draft.ms(300, 550);
    draft.lastUntil(returnMs);
    // A leader that was just cut off still accepts commands that it can no longer commit.
    boolean unaware = led && (way == Way.ISOLATE || way == Way.PARTITION) && draft.dice.chance(80);
    if (unaware) {
      draft.pass(10);
    } else if (led) {
      draft.forgetLeader();
    } else {
      draft.pass(0, 100);
    }
    meanwhile.run();
    draft.pass(Math.max(returnMs - draft.nowMs(), draft.ms(100, 200)));
    if (led) {
      draft.forgetLeader();
    }
    comeBack(fault);
    draft.absent(null);
    draft.forgetLeader();
  }

  private int leave() {
    return way == Way.PARTITION
        ? draft.step("partition", "groups", List.of(List.of(node), List.of("rest")))
        : draft.step(Json.word(way), TARGET, node);
  }

  /** A former leader tends to get its role back, and a former follower tends to be needed. */
  private void comeBack(int fault) {
    Dice dice = draft.dice;
    boolean leaderDies = dice.chance(led ? 10 : 55);
    boolean allCrash = !leaderDies && dice.chance(led ? 10 : 60);
    if (leaderDies) {
      draft.finishCommands();
      killMinorityWithLeader();
    } else if (allCrash) {
      draft.step("kill", TARGET, "all", DURATION, draft.ms(30, 100));
    }
    boolean stands = !allCrash && dice.chance(led ? 70 : 15);
    if (stands && led && way != Way.KILL && way != Way.STOP) {
      draft.step("step-down", TARGET, node);
    }
    rejoin(fault);
    if (stands) {
      draft.step("force-election", TARGET, node);
    }
    if (leaderDies) {
      draft.step("await-recovery");
      draft.step("start", TARGET, "killed");
    } else if (dice.chance(led ? 40 : 15)) {
      draft.pass(stands ? 400 : 200, 500);
      draft.step("transfer-leadership", TARGET, node);
    }
  }

  private void killMinorityWithLeader() {
    draft.step("kill", TARGET, "leader");
    for (int down = 1; down < (draft.size() - 1) / 2; down++) {
      draft.step("kill", TARGET, draft.follower());
    }
  }

  private void rejoin(int fault) {
    switch (way) {
      case ISOLATE -> draft.step("rejoin", TARGET, node);
      case PARTITION -> draft.step("revert", DrawnStep.REVERTED, fault);
      case KILL, STOP -> draft.step("start", TARGET, node);
      case FREEZE -> draft.step("unfreeze", TARGET, node);
    }
  }
}
