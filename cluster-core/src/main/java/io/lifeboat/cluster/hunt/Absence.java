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

  /** What happens when it returns. */
  private enum Return {
    QUIET(1, 1),
    STARTS_ELECTION(5, 2),
    GETS_LEADERSHIP(5, 1),
    LEADER_DIES(1, 6),
    ALL_CRASH(1, 3);

    private final int ofLeader;
    private final int ofFollower;

    Return(int ofLeader, int ofFollower) {
      this.ofLeader = ofLeader;
      this.ofFollower = ofFollower;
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

  private void comeBack(int fault) {
    Return how =
        draft.dice.weighted(
            List.of(Return.values()), each -> led ? each.ofLeader : each.ofFollower);
    switch (how) {
      case QUIET -> rejoin(fault);
      case STARTS_ELECTION -> {
        if (led) {
          draft.step("step-down", TARGET, node);
        }
        rejoin(fault);
        draft.step("force-election", TARGET, node);
      }
      case GETS_LEADERSHIP -> {
        rejoin(fault);
        draft.pass(150, 300);
        draft.step("transfer-leadership", TARGET, node);
      }
      case LEADER_DIES -> {
        // The rest of a minority dies too, so that the node is needed for a majority.
        int more = Math.max(0, (draft.size() - 1) / 2 - 1);
        draft.step("kill", TARGET, "leader");
        for (int i = 0; i < more; i++) {
          draft.step("kill", TARGET, draft.follower());
        }
        rejoin(fault);
        draft.step("await-recovery");
        draft.step("start", TARGET, "killed");
      }
      case ALL_CRASH -> {
        draft.step("kill", TARGET, "all", DURATION, draft.ms(30, 100));
        rejoin(fault);
      }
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
