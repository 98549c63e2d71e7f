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
  static void draw(PlanDraft d, Runnable meanwhile) {
    int size = Math.min(3, d.size());
    String leader = d.knownLeader();
    String survivor = d.dice.chance(45) ? leader : d.pickFollower();
    d.setAbsentNode(survivor);
    if (d.dice.chance(80)) {
      leaveBehind(d, survivor, meanwhile);
    } else {
      meanwhile.run();
      d.advanceTime(0, 200);
    }
    d.setAbsentNode(null);
    d.addStep("kill", TARGET, d.dice.chance(25) || size == 1 ? "all" : d.membersExcept(survivor));
    d.advanceTime(20, 100);
    d.awaitCommands();
    d.addStep("recover-quorum", TARGET, d.dice.chance(85) ? survivor : "survivor");
    if (d.dice.chance(30)) {
      if (d.dice.chance(70)) {
        d.await(d.dice.oneOf(List.of(EventKind.NODE_STARTED, EventKind.LEADER_ELECTED)));
      }
      d.addStep(
          d.dice.oneOf(List.of("kill", "freeze")), TARGET, survivor, DURATION, d.randomMs(10, 200));
    }
    d.retireAllExcept(survivor);
    // If the recovery was refused, this brings the old cluster back.
    d.await(EventKind.STEPS_ENDED);
    Moves.healAndRearm(d);
    d.addStep("await-recovery");
    for (int members = 1; members < size; members++) {
      d.await(EventKind.STEPS_ENDED);
      d.addStep("add-node", "node", d.canAdd() && d.dice.chance(60) ? d.addMember() : d.readmit());
    }
    // A new member must be able to lead with what it got from the survivor.
    d.await(EventKind.STEPS_ENDED);
    d.addStep("transfer-leadership", TARGET, "follower");
  }

  private static void leaveBehind(PlanDraft d, String survivor, Runnable meanwhile) {
    boolean led = survivor.equals(d.leader());
    // Clients still reach it, so a leader appends entries that it cannot commit.
    int partition = d.addStep("partition", "groups", List.of(List.of(survivor), List.of("rest")));
    if (led) {
      d.forgetLeader();
    }
    if (led && d.dice.chance(50)) {
      // Its successor dies with entries that no other node has.
      int cut = d.addStep("cut-links", "from", "all", "kinds", List.of(MessageKind.APPEND));
      d.await(EventKind.LEADER_ELECTED);
      d.addStep("kill", TARGET, "event-node");
      d.addStep("revert", DrawnStep.REVERTED, cut);
      d.addStep("revert", DrawnStep.REVERTED, partition);
      d.addStep("await-recovery");
      meanwhile.run();
      d.advanceTime(100, 300);
      return;
    }
    if (d.dice.chance(50)) {
      d.addStep("load-burst", "operationsPerSecond", 150, DURATION, d.randomMs(200, 300));
    }
    meanwhile.run();
    d.advanceTime(300, 600);
    if (d.compacts() && d.dice.chance(70)) {
      d.addStep("compact", TARGET, d.membersExcept(survivor));
      d.advanceTime(30, 60);
      // Slow links leave time between the steps of catching up.
      d.addStep("disturb-links", "from", survivor, "delayMs", d.randomMs(20, 40));
      d.addStep("revert", DrawnStep.REVERTED, partition);
      d.await(EventKind.SNAPSHOT_SENT);
      Moves.starve(d, survivor, List.of(MessageKind.APPEND, MessageKind.HEARTBEAT));
      d.advanceTime(50, 250);
    } else if (d.dice.chance(30)) {
      d.addStep("revert", DrawnStep.REVERTED, partition);
      d.advanceTime(0, 100);
    }
  }
}
