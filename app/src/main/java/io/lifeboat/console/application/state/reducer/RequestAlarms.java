package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.alarm.FailingRequests;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds in the clients' account whether requests are failing. */
final class RequestAlarms {
  /** Waiting for a request's own time limit would delay the alarm by that long. */
  private static final long PATIENCE_MICROS = 2_000_000;

  private static final int FAILING_PERCENT = 5;

  private RequestAlarms() {}

  private static final class Tally {
    long due;
    long missed;

    void add(long moreDue, long moreMissed) {
      due += moreDue;
      missed += moreMissed;
    }

    boolean isFailing() {
      return isTooMany(missed, due);
    }
  }

  /**
   * Whether the alarm has its cause, or the same share of the latest requests is missed. The alarm
   * looks at those only two seconds later.
   */
  static boolean areFailing(ConsoleState state) {
    RecentService recent = RecentService.of(state);
    FailingRequests cause = extract(state);
    return isTooMany(recent.missed(), recent.judged())
        || (cause != null && state.nowMicros() < cause.untilMicros());
  }

  private static boolean isTooMany(long missed, long all) {
    return missed > 0 && missed * 100 >= all * FAILING_PERCENT;
  }

  /**
   * Judges the requests that were due two to four seconds ago, unless all later ones are fine.
   * Without due times, no request can be judged.
   */
  static @Nullable FailingRequests extract(ConsoleState state) {
    if (!state.client().account().knowsDueTimes()) {
      return null;
    }
    List<ServiceAccount.Slot> slots = state.client().account().slots();
    boolean sheds = isShedding(state);
    Tally all = new Tally();
    Tally critical = new Tally();
    boolean continues = false;
    long age = 0;
    for (int place = slots.size() - 1; place >= 0 && age <= 2 * PATIENCE_MICROS; place--) {
      if (age > PATIENCE_MICROS && !continues) {
        return null;
      }
      for (var each : slots.get(place).requests().priorities().entrySet()) {
        RequestCounts counts = each.getValue().counts();
        long missed = missed(counts, each.getKey(), age, sheds);
        if (age <= PATIENCE_MICROS) {
          continues |= missed > 0;
        } else {
          all.add(counts.due(), missed);
          if (each.getKey() == RequestPriority.CRITICAL) {
            critical.add(counts.due(), missed);
          }
        }
      }
      age += RecentService.stepMicros(slots, place);
    }
    if (!all.isFailing() && !critical.isFailing()) {
      return null;
    }
    // While the load is on, only a pause of the machine stops the requests, and that mends nothing.
    return new FailingRequests(
        critical.isFailing(),
        state.workload().enabled()
            ? Long.MAX_VALUE
            : slots.getLast().fromMicros() + PATIENCE_MICROS);
  }

  /** Deliberate shedding has its own, less urgent alarms. Without a leader it is no choice. */
  private static boolean isShedding(ConsoleState state) {
    DegradationState.LevelState level = state.degradation().level();
    return level != null
        && level.level() != ServiceLevel.NORMAL
        && level.cause() != TreatmentCause.NO_QUORUM
        && state.service().status() != ServiceStatus.DOWN;
  }

  private static long missed(
      RequestCounts counts, RequestPriority priority, long ageMicros, boolean sheds) {
    long missed =
        counts.notServed() + (ageMicros > RecentService.OVERDUE_MICROS ? counts.open() : 0);
    if (!sheds) {
      return missed;
    }
    return switch (priority) {
      case CRITICAL -> missed;
      case NORMAL -> missed - counts.refused();
      case BATCH -> counts.failed() + counts.notKnown(); // they also wait on purpose
    };
  }
}
