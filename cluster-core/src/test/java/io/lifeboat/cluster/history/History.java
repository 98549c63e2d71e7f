package io.lifeboat.cluster.history;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A history read into memory. */
public record History(
    List<FactRecord> facts, List<HistoryNote> notes, HistoryEnd end, Optional<Damage> damage) {

  /** Throws if a line is damaged. */
  public static History read(Path file) throws IOException {
    try (HistoryReader reader = HistoryReader.open(file)) {
      List<FactRecord> facts = new ArrayList<>();
      readInto(facts, reader);
      return new History(facts, reader.notes(), reader.end(), Optional.empty());
    }
  }

  static History readUpToDamage(Path file) throws IOException {
    try (HistoryReader reader = HistoryReader.open(file)) {
      List<FactRecord> facts = new ArrayList<>();
      try {
        readInto(facts, reader);
        return new History(facts, reader.notes(), reader.end(), Optional.empty());
      } catch (HistoryDamagedException e) {
        return new History(facts, reader.notes(), HistoryEnd.DAMAGED, Optional.of(e.damage()));
      }
    }
  }

  private static void readInto(List<FactRecord> facts, HistoryReader reader) throws IOException {
    for (FactRecord fact = reader.next(); fact != null; fact = reader.next()) {
      facts.add(fact);
    }
  }

  /** Whether all facts up to the end of the run are present. */
  public boolean isComplete() {
    return end == HistoryEnd.CLOSED
        && notes.stream().allMatch(note -> note.note() == HistoryNote.Kind.CLOSED);
  }
}
