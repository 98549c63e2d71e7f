package io.lifeboat.console.application.recording.replay;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.console.application.recording.replay.CoreFolder.Folded;
import io.lifeboat.console.application.state.reducer.AlarmsAndEvents;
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
        ConsoleReducer waited = until(before, read.fact().atMicros() - 1);
        try {
          yield waited.next(read.fact());
        } catch (RuntimeException e) {
          // As in the live state, an error must not stop the updates. The gap is shown.
          log.error("Fact {} could not be folded in", read.fact().sequence(), e);
          yield waited.missing(1);
        }
      }
      case HistoryLine.OfNote read -> before.next(read.note());
    };
  }

  /** Adds a line whose effects, except alarms and events, were already computed. */
  public static void add(AlarmsAndEvents fold, Folded folded) {
    if (folded instanceof Folded.Measurement measurement) {
      add(fold, measurement.record());
    } else if (folded instanceof Folded.Change change) {
      add(fold, change);
    } else if (folded instanceof Folded.Skipped skipped) {
      if (skipped.line() instanceof HistoryLine.OfFact read) {
        fold.until(read.fact().atMicros() - 1);
      }
      fold.skip(skipped.before(), skipped.after());
    }
  }

  private static void add(AlarmsAndEvents fold, FactRecord measurement) {
    fold.until(measurement.atMicros() - 1);
    try {
      fold.addMeasurement(measurement);
    } catch (RuntimeException e) {
      log.error("Fact {} could not be folded in", measurement.sequence(), e);
    }
  }

  private static void add(AlarmsAndEvents fold, Folded.Change change) {
    fold.until(change.record().atMicros() - 1);
    try {
      fold.add(change.record(), change.before(), change.after());
    } catch (RuntimeException e) {
      log.error("Fact {} could not be folded in", change.record().sequence(), e);
      fold.skip(change.before(), change.after());
    }
  }

  /** The state at this time without further facts. */
  public static ConsoleReducer until(ConsoleReducer before, long micros) {
    AlarmsAndEvents fold = new AlarmsAndEvents(before);
    fold.until(micros);
    return fold.result();
  }
}
