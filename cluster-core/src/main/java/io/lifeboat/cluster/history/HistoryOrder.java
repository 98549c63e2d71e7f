package io.lifeboat.cluster.history;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.text.FileError;

/** Checks the order of a history's lines, and tracks how it ends. Not thread-safe. */
public final class HistoryOrder {
  private final HistoryTape tape;
  private long lastSequence;
  private boolean closed;

  public HistoryOrder(HistoryTape tape) {
    this.tape = tape;
  }

  /**
   * Checks the next line.
   *
   * @param number its number in the file, counted from 1
   * @throws HistoryDamagedException when it follows the closing line or a later fact
   */
  public void check(HistoryLine line, long number) throws HistoryDamagedException {
    if (closed) {
      throw tape.damaged(number, 1, FileError.AFTER_END.of());
    }
    switch (line) {
      case HistoryLine.OfFact(FactRecord fact) -> {
        if (fact.sequence() <= lastSequence) {
          throw tape.damaged(number, 1, FileError.OUT_OF_ORDER.of(fact.sequence(), lastSequence));
        }
        lastSequence = fact.sequence();
      }
      case HistoryLine.OfNote(HistoryNote note) -> closed = note.note() == HistoryNote.Kind.CLOSED;
    }
  }

  public boolean isClosed() {
    return closed;
  }

  /**
   * How the history ends after the lines so far.
   *
   * @param torn whether an incomplete line follows
   */
  public HistoryEnd end(boolean torn) {
    if (closed) {
      return HistoryEnd.CLOSED;
    }
    return torn ? HistoryEnd.TORN : HistoryEnd.OPEN;
  }
}
