package io.lifeboat.console;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.cluster.history.HistoryReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A recording read into memory. */
public record History(List<FactRecord> facts, List<HistoryNote> notes, HistoryEnd end) {

  /** Throws if a line is damaged. */
  public static History read(Path file) throws IOException {
    try (HistoryReader reader = HistoryReader.open(file)) {
      List<FactRecord> facts = new ArrayList<>();
      for (FactRecord fact = reader.next(); fact != null; fact = reader.next()) {
        facts.add(fact);
      }
      return new History(facts, reader.notes(), reader.end());
    }
  }

  /** Whether all facts up to the end of the run are present. */
  public boolean isComplete() {
    return end == HistoryEnd.CLOSED
        && notes.stream().allMatch(note -> note.note() == HistoryNote.Kind.CLOSED);
  }
}
