package io.lifeboat.console.application.recording.replay;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.state.reducer.ReducerStep;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Processes the lines of a long recording ahead of {@link ReplayReducer}, on another thread. Alarms
 * and events depend on the rest of the state but not vice versa, so they can be computed later.
 * Most lines are measurements for which they need no new state, so none is built. Use it on one
 * thread only.
 */
public final class CoreFolder {
  /** A state is built whenever the number of lines is a multiple of this. */
  static final int STATE_DISTANCE = 256;

  private static final Logger log = LoggerFactory.getLogger(CoreFolder.class);

  /** The last state that was built, and the measurements after it. */
  private ConsoleReducer last = ConsoleReducer.blank();

  private final List<FactRecord> measured = new ArrayList<>();
  private ReducerStep step = new ReducerStep(last);
  private long count;

  /** A processed line. Its states have no alarms and events. */
  public sealed interface Folded {
    /** A measurement without a state. */
    record Measurement(FactRecord record) implements Folded {}

    /**
     * A fact with the state after it.
     *
     * @param before the state before it; for a measurement, it may lack earlier measurements
     */
    record Change(FactRecord record, ConsoleReducer before, ConsoleReducer after)
        implements Folded {}

    /** A note, or a fact that caused an error, so that the state has a gap. */
    record Skipped(HistoryLine line, ConsoleReducer before, ConsoleReducer after)
        implements Folded {}
  }

  /** Processes the next lines. The last one always has a state. */
  public List<Folded> fold(List<HistoryLine> lines) {
    List<Folded> folded = new ArrayList<>(lines.size());
    for (HistoryLine line : lines) {
      count++;
      folded.add(fold(line, count % STATE_DISTANCE == 0 || folded.size() == lines.size() - 1));
    }
    return folded;
  }

  private Folded fold(HistoryLine line, boolean needsState) {
    if (!(line instanceof HistoryLine.OfFact read)) {
      HistoryNote note = ((HistoryLine.OfNote) line).note();
      ConsoleReducer before = state();
      return skipped(line, before, before.next(note));
    }
    FactRecord record = read.fact();
    ConsoleReducer before = ReducerStep.isMeasurement(record.fact()) ? last : state();
    try {
      if (step.add(record) || needsState) {
        return new Folded.Change(record, before, build());
      }
      measured.add(record);
      return new Folded.Measurement(record);
    } catch (RuntimeException e) {
      // As in the live state, an error must not stop the updates. The gap is shown.
      log.error("Fact {} could not be folded in", record.sequence(), e);
      step = new ReducerStep(last);
      measured.forEach(step::add);
      ConsoleReducer sound = state();
      return skipped(line, sound, sound.missing(1));
    }
  }

  private Folded skipped(HistoryLine line, ConsoleReducer before, ConsoleReducer after) {
    last = after;
    step = new ReducerStep(after);
    return new Folded.Skipped(line, before, after);
  }

  private ConsoleReducer state() {
    return measured.isEmpty() ? last : build();
  }

  private ConsoleReducer build() {
    last = step.result();
    measured.clear();
    return last;
  }
}
