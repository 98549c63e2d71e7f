package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.fact.FailoverTracker;
import io.lifeboat.console.application.state.alarm.AlarmDesk;
import io.lifeboat.console.application.state.narration.NarrationHistory;
import io.lifeboat.console.application.state.reducer.ClientsReducer.Buffers;
import io.lifeboat.console.application.state.reducer.Leaders.Elected;
import org.jspecify.annotations.Nullable;

/**
 * Data that is kept between facts but not shown.
 *
 * @param downSinceMicros when the service became unavailable, or null
 * @param reachability which nodes respond; only for a trainee
 */
record ReducerMemory(
    FailoverTracker failovers,
    @Nullable Elected elected,
    @Nullable Long downSinceMicros,
    DigestBook digests,
    Buffers buffers,
    AlarmDesk alarms,
    SafetyChecker checker,
    Reachability reachability,
    NarrationHistory story) {
  static final ReducerMemory BLANK =
      new ReducerMemory(
          FailoverTracker.start(),
          null,
          null,
          DigestBook.EMPTY,
          Buffers.BLANK,
          AlarmDesk.BLANK,
          SafetyChecker.start(),
          Reachability.NONE,
          NarrationHistory.BLANK);

  /** Replaces the data for alarms and events. */
  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between states.
  ReducerMemory with(AlarmDesk desk, NarrationHistory history) {
    return desk == alarms && history == story
        ? this
        : new ReducerMemory(
            failovers,
            elected,
            downSinceMicros,
            digests,
            buffers,
            desk,
            checker,
            reachability,
            history);
  }
}
