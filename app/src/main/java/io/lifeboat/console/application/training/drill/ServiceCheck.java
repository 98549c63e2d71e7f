package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.training.drill.Checklist.Finding;
import io.lifeboat.console.application.training.drill.DrillReducer.DrillProgress;
import java.util.Optional;

/** Checks that clients are served, and that the trainee caused them no needless outage. */
final class ServiceCheck {
  /** Leaves room for the few requests that an election costs. */
  private static final int LEAST_SERVED_PERCENT = 90;

  private ServiceCheck() {}

  static Finding of(DrillProgress course, ConsoleState state) {
    CausedOutage caused = course.causedOutage();
    if (caused != null && caused.counts()) {
      return Finding.failed(
          ChecklistMsg.OUTAGE_CAUSED, caused.cause(), caused.lengthMicros() / 1e6);
    }
    return ofPresent(course, state);
  }

  static Finding ofPresent(DrillProgress course, ConsoleState state) {
    return findObstacle(course, state)
        .map(open -> open.askedIf(course.causedOutage() != null || course.asksForRecovery()))
        .orElseGet(
            () ->
                Finding.met(state.workload().enabled() ? ChecklistMsg.SERVED : ChecklistMsg.IDLE));
  }

  private static Optional<Finding> findObstacle(DrillProgress course, ConsoleState state) {
    if ((state.service().marginKnown() && state.service().margin() < 0) || isUnanswered(state)) {
      return Optional.of(Finding.open(ChecklistMsg.UNSERVED));
    }
    if (isLoadOff(course, state)) {
      return Optional.of(Finding.open(ChecklistMsg.LOAD_OFF));
    }
    // A drill without goals ends so soon after a recovery that its last requests include the
    // outage.
    return WriteRefusal.of(state)
        .map(_ -> Finding.open(ChecklistMsg.WRITES_REFUSED))
        .or(() -> course.drill().goals() == null ? Optional.empty() : findLosses(course, state));
  }

  /** Unless the load fits the capacity, shedding the other requests is the cure. */
  private static Optional<Finding> findLosses(DrillProgress course, ConsoleState state) {
    RecentService all = RecentService.of(state);
    ConsoleState actual = course.left().state();
    boolean isOverloaded =
        actual
            .overload()
            .map(load -> load.factor() >= 1)
            .orElse(actual.ledger().overload().isPresent());
    double percent = (isOverloaded ? all.only(RequestPriority.CRITICAL) : all).servedPercent();
    return percent < LEAST_SERVED_PERCENT
        ? Optional.of(Finding.open(ChecklistMsg.PARTLY_SERVED, all.servedPercent()))
        : Optional.empty();
  }

  static boolean isUnanswered(ConsoleState state) {
    Long since = state.service().downSinceMicros();
    return since != null && state.nowMicros() - since >= RecentService.OVERDUE_MICROS;
  }

  /** The requests of an overload go on without the load. */
  static boolean isLoadOff(DrillProgress course, ConsoleState state) {
    return course.drill().beginning().workload().enabled()
        && !state.workload().enabled()
        && course.left().state().ledger().overload().isEmpty();
  }
}
