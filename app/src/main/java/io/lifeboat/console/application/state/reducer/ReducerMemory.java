package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.fact.FailoverTracker;
import io.lifeboat.console.application.state.alarm.AlarmEngine;
import io.lifeboat.console.application.state.narration.NarrationHistory;
import org.jspecify.annotations.Nullable;

/**
 * Data that is kept between facts but not shown.
 *
 * @param downSinceMicros when the service became unavailable, or null
 * @param reachability which nodes respond; only for a trainee
 */
record ReducerMemory(
    FailoverTracker failovers,
    @Nullable Long downSinceMicros,
    DigestTracker digests,
    AlarmEngine alarms,
    SafetyChecker checker,
    Reachability reachability,
    NarrationHistory narration) {
  static final ReducerMemory BLANK = blank(SafetyChecker.start());
  static final ReducerMemory BLANK_OF_TRAINEE = blank(SafetyChecker.withHiddenFaults());

  private static ReducerMemory blank(SafetyChecker checker) {
    return new ReducerMemory(
        FailoverTracker.start(),
        null,
        DigestTracker.EMPTY,
        AlarmEngine.BLANK,
        checker,
        Reachability.NONE,
        NarrationHistory.BLANK);
  }

  /** Replaces the data for alarms and events. */
  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between states.
  ReducerMemory with(AlarmEngine engine, NarrationHistory history) {
    return engine == alarms && history == narration
        ? this
        : new ReducerMemory(
            failovers, downSinceMicros, digests, engine, checker, reachability, history);
  }
}
