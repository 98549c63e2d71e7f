package io.lifeboat.console.application.recording.replay;

import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the state of a recording line by line. Pure: alarms change at their own times between
 * facts, so the same lines always give the same state.
 */
public final class ReplayReducer {
  private static final Logger log = LoggerFactory.getLogger(ReplayReducer.class);

  private ReplayReducer() {}

  /** The state after another line. */
  public static ConsoleReducer next(ConsoleReducer before, HistoryLine line) {
    return switch (line) {
      case HistoryLine.OfFact read -> {
        ConsoleReducer waited = before.until(read.fact().atMicros() - 1);
        try {
          yield waited.next(read.fact());
        } catch (RuntimeException e) {
          // As in the live state, an error must not stop the updates. The gap is shown.
          log.error("Fact {} could not be folded in", read.fact().sequence(), e);
          yield waited.afterGap(1);
        }
      }
      case HistoryLine.OfNote read -> before.next(read.note());
    };
  }
}
