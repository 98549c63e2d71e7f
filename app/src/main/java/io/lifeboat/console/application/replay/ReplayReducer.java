package io.lifeboat.console.application.replay;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.console.application.reducer.AlarmsAndEvents;
import io.lifeboat.console.application.reducer.ConsoleReducer;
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
      case HistoryLine.OfNote read ->
          read.note().note() == HistoryNote.Kind.FACTS_MISSING
              ? before.missing(read.note().count())
              : before;
    };
  }

  /** Adds a line whose effects, except alarms and events, were already computed. */
  public static void add(AlarmsAndEvents fold, CoreFolder.Folded folded) {
    if (folded.line() instanceof HistoryLine.OfFact(FactRecord record)) {
      fold.until(record.atMicros() - 1);
      if (folded.isFolded()) {
        try {
          fold.add(record, folded.before(), folded.after());
          return;
        } catch (RuntimeException e) {
          log.error("Fact {} could not be folded in", record.sequence(), e);
        }
      }
    }
    fold.skip(folded.before(), folded.after());
  }

  /** The state at this time without further facts. */
  public static ConsoleReducer until(ConsoleReducer before, long micros) {
    AlarmsAndEvents fold = new AlarmsAndEvents(before);
    fold.until(micros);
    return fold.result();
  }
}
