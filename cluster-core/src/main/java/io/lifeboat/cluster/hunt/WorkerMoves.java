package io.lifeboat.cluster.hunt;

import static io.lifeboat.cluster.command.Arguments.DURATION;

import io.lifeboat.cluster.model.SwitchName;
import java.util.List;

/**
 * Adds workers to some plans, next to their other moves. It has separate dice, so that the plans
 * without workers do not depend on it.
 */
final class WorkerMoves {
  private static final int PERCENT_OF_PLANS = 20;
  private static final String WORKER = "worker";

  private final PlanDraft draft;
  private final Dice dice;
  private final boolean hasWorkers;

  WorkerMoves(PlanDraft draft, long seed) {
    this.draft = draft;
    this.dice = new Dice(Long.reverse(seed));
    this.hasWorkers = dice.chance(PERCENT_OF_PLANS);
  }

  void start() {
    if (hasWorkers) {
      addWithTimes("start-workers");
      setFencing(dice.chance(70));
      draft.advanceTime(50, 100);
    }
  }

  /** Some moves that overlap the next episode. */
  void disturb() {
    for (int left = hasWorkers ? dice.between(1, 2) : 0; left > 0; left--) {
      String worker = dice.oneOf(List.of("active", "active", "active", "standby", "a", "b"));
      switch (dice.between(1, 8)) {
        case 1, 2, 3 ->
            draft.addStep("freeze-worker", WORKER, worker, DURATION, draft.randomMs(100, 700));
        case 4 -> draft.addStep("cut-worker", WORKER, worker, DURATION, draft.randomMs(100, 700));
        case 5 -> draft.addStep("kill-worker", WORKER, worker);
        case 6 -> draft.addStep("start-worker", WORKER, "standby");
        case 7 -> addWithTimes("set-lease");
        default -> setFencing(dice.chance(70));
      }
      draft.addStep("raise-token");
    }
  }

  void end() {
    if (hasWorkers && dice.chance(30)) {
      draft.addStep("remove-workers");
    }
  }

  /** Short enough for an election to cost the lease. */
  private void addWithTimes(String word) {
    int deadlineMs = 200 + draft.randomMs(0, 200);
    draft.addStep(
        word,
        "leaseMs",
        deadlineMs + dice.between(10, 30) * 10,
        "renewDeadlineMs",
        deadlineMs,
        "retryMs",
        100);
  }

  private void setFencing(boolean on) {
    draft.addStep("switch", "name", SwitchName.FENCING, "on", on);
  }
}
