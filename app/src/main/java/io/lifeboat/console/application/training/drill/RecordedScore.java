package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.History;
import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.cluster.history.HistoryOrder;
import io.lifeboat.cluster.history.HistoryTape;
import io.lifeboat.cluster.history.ParsedAhead;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The score of a recorded drill, computed from its facts.
 *
 * @param course the drill at its end, or at the end of the readable part; null when there is none
 * @param end how the recording ends
 * @param damage why it could not be read completely, or null
 * @param noted how many facts are missing up to the drill's end, according to the recording
 * @param thinned whether facts were left out for lack of space, up to the drill's end
 */
public record RecordedScore(
    DrillReducer.@Nullable DrillProgress course,
    History.End end,
    HistoryDamagedException.@Nullable Damage damage,
    long noted,
    boolean thinned) {

  /**
   * Reads a recording, up to the first damage.
   *
   * @throws IOException when it cannot be read, or is no recording
   */
  public static RecordedScore of(Path file) throws IOException {
    try (HistoryTape tape = HistoryTape.open(file)) {
      Accumulator reading = new Accumulator(new HistoryOrder(tape));
      HistoryDamagedException.Damage damage = null;
      History.End end;
      try {
        end = reading.order.end(ParsedAhead.read(tape, reading::accept));
      } catch (HistoryDamagedException e) {
        damage = e.damage();
        end = History.End.DAMAGED;
      }
      List<HistoryNote> notes = reading.notes;
      long noted =
          notes.stream()
              .filter(note -> note.note() == HistoryNote.Kind.FACTS_MISSING)
              .mapToLong(HistoryNote::count)
              .sum();
      boolean thinned =
          notes.stream()
              .anyMatch(
                  note ->
                      note.note() == HistoryNote.Kind.LEVELS_LEFT_OUT
                          || note.note() == HistoryNote.Kind.FULL);
      return new RecordedScore(reading.drill.course(), end, damage, noted, thinned);
    }
  }

  /** The result so far. Notes count up to the end of the drill. */
  private static final class Accumulator {
    private final HistoryOrder order;
    private final List<HistoryNote> notes = new ArrayList<>();
    private DrillReducer drill = DrillReducer.initial();

    Accumulator(HistoryOrder order) {
      this.order = order;
    }

    void accept(HistoryLine read, long line) throws HistoryDamagedException {
      order.check(read, line);
      DrillReducer.DrillProgress course = drill.course();
      if (course != null && course.end() != null) {
        return;
      }
      switch (read) {
        case HistoryLine.OfFact(FactRecord record) -> drill = drill.next(record);
        case HistoryLine.OfNote(HistoryNote note) -> notes.add(note);
      }
    }
  }

  /** The score; empty when there was no drill. */
  public Optional<DrillScore> score() {
    return Optional.ofNullable(course).map(ScoreCalculator::of);
  }
}
