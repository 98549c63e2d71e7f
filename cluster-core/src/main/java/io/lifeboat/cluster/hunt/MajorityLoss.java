package io.lifeboat.cluster.hunt;

import static io.lifeboat.cluster.hunt.DrawnStep.DURATION;
import static io.lifeboat.cluster.hunt.Moves.TARGET;

import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.scenario.EventKind;
import java.util.List;

/**
 * The majority is lost for good, the quorum is recovered from one node, and the cluster grows
 * again. The survivor is often behind, deposed, or in the middle of catching up.
 */
final class MajorityLoss {
  private MajorityLoss() {}

  /**
   * Draws the steps.
   *
   * @param meanwhile draws what happens before the loss
   */
  static void draw(PlanDraft draft, Runnable meanwhile) {
    int size = Math.min(3, draft.size());
    String leader = draft.knownLeader();
    String survivor = draft.dice.chance(45) ? leader : draft.pickFollower();
    draft.setAbsentNode(survivor);
    if (draft.dice.chance(80)) {
      leaveBehind(draft, survivor, meanwhile);
    } else {
      meanwhile.run();
      draft.advanceTime(0, 200);
    }
    draft.setAbsentNode(null);
    draft.addStep(
        "kill", TARGET, draft.dice.chance(25) || size == 1 ? "all" : draft.membersExcept(survivor));
    draft.advanceTime(20, 100);
    draft.awaitCommands();
    draft.addStep("recover-quorum", TARGET, draft.dice.chance(85) ? survivor : "survivor");
    if (draft.dice.chance(30)) {
      if (draft.dice.chance(70)) {
        draft.await(draft.dice.oneOf(List.of(EventKind.NODE_STARTED, EventKind.LEADER_ELECTED)));
      }
      draft.addStep(
          draft.dice.oneOf(List.of("kill", "freeze")),
          TARGET,
          survivor,
          DURATION,
          draft.randomMs(10, 200));
    }
    draft.retireAllExcept(survivor);
    // If the recovery was refused, this brings the old cluster back.
    draft.await(EventKind.STEPS_ENDED);
    Moves.healAndRearm(draft);
    draft.addStep("await-recovery");
    for (int members = 1; members < size; members++) {
      draft.await(EventKind.STEPS_ENDED);
      draft.addStep(
          "add-node",
          "node",
          draft.canAdd() && draft.dice.chance(60) ? draft.addMember() : draft.readmit());
    }
    // A new member must be able to lead with what it got from the survivor.
    draft.await(EventKind.STEPS_ENDED);
    draft.addStep("transfer-leadership", TARGET, "follower");
  }

  private static void leaveBehind(PlanDraft draft, String survivor, Runnable meanwhile) {
    boolean led = survivor.equals(draft.leader());
    // Clients still reach it, so a leader appends entries that it cannot commit.
    int partition =
        draft.addStep("partition", "groups", List.of(List.of(survivor), List.of("rest")));
    if (led) {
      draft.forgetLeader();
    }
    if (led && draft.dice.chance(50)) {
      // Its successor dies with entries that no other node has.
      int cut = draft.addStep("cut-links", "from", "all", "kinds", List.of(MessageKind.APPEND));
      draft.await(EventKind.LEADER_ELECTED);
      draft.addStep("kill", TARGET, "event-node");
      draft.addStep("revert", DrawnStep.REVERTED, cut);
      draft.addStep("revert", DrawnStep.REVERTED, partition);
      draft.addStep("await-recovery");
      meanwhile.run();
      draft.advanceTime(100, 300);
      return;
    }
    if (draft.dice.chance(50)) {
      draft.addStep("load-burst", "operationsPerSecond", 150, DURATION, draft.randomMs(200, 300));
    }
    meanwhile.run();
    draft.advanceTime(300, 600);
    if (draft.compacts() && draft.dice.chance(70)) {
      draft.addStep("compact", TARGET, draft.membersExcept(survivor));
      draft.advanceTime(30, 60);
      // Slow links leave time between the steps of catching up.
      draft.addStep("disturb-links", "from", survivor, "delayMs", draft.randomMs(20, 40));
      draft.addStep("revert", DrawnStep.REVERTED, partition);
      draft.await(EventKind.SNAPSHOT_SENT);
      Moves.starve(draft, survivor, List.of(MessageKind.APPEND, MessageKind.HEARTBEAT));
      draft.advanceTime(50, 250);
    } else if (draft.dice.chance(30)) {
      draft.addStep("revert", DrawnStep.REVERTED, partition);
      draft.advanceTime(0, 100);
    }
  }
}
