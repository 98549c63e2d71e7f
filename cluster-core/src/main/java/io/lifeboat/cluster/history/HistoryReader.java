package io.lifeboat.cluster.history;

import io.lifeboat.cluster.fact.FactRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history, fact by fact. A last line without a line break is incomplete, because the writer
 * crashed. It is left out, and {@link #end} reports it. Everything else that is not a fact is
 * damage.
 */
public final class HistoryReader implements AutoCloseable {
  private static final int CHUNK_BYTES = 64 * 1024;

  private final HistoryTape tape;
  private final HistoryOrder order;
  private final List<HistoryNote> notes = new ArrayList<>();

  /** Complete lines. Those before {@link #position} have been read. */
  private byte[] chunk = new byte[0];

  private int position;
  private long chunkEnd;
  private long line = 1;
  private boolean torn;

  private HistoryReader(HistoryTape tape) {
    this.tape = tape;
    this.order = new HistoryOrder(tape);
    this.chunkEnd = tape.begin();
  }

  /**
   * Opens a history and reads its header.
   *
   * @throws HistoryDamagedException when it is not a history of a known version
   */
  public static HistoryReader open(Path file) throws IOException {
    return new HistoryReader(HistoryTape.open(file));
  }

  /** The next fact, or null at the end. */
  public @Nullable FactRecord next() throws IOException {
    while (position < chunk.length || readChunk()) {
      int from = position;
      int to = HistoryTape.indexOfBreak(chunk, from);
      position = to + 1;
      line++;
      if (HistoryTape.isBlank(chunk, from, to)) {
        continue;
      }
      HistoryLine read = tape.parse(chunk, from, to, line);
      order.check(read, line);
      switch (read) {
        case HistoryLine.OfFact(FactRecord fact) -> {
          return fact;
        }
        case HistoryLine.OfNote(HistoryNote note) -> notes.add(note);
      }
    }
    return null;
  }

  private boolean readChunk() throws IOException {
    chunk = tape.lines(chunkEnd, CHUNK_BYTES, line + 1);
    position = 0;
    chunkEnd += chunk.length;
    torn = chunk.length == 0 && chunkEnd < tape.size();
    return chunk.length > 0;
  }

  /** The notes read so far. */
  public List<HistoryNote> notes() {
    return List.copyOf(notes);
  }

  /** How the history ends. Final once {@link #next} has returned null. */
  public HistoryEnd end() {
    return order.end(torn);
  }

  @Override
  public void close() throws IOException {
    tape.close();
  }
}
