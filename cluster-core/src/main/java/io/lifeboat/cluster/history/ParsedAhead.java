package io.lifeboat.cluster.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Parses a history on a separate thread, a few thousand lines ahead of the thread that uses them.
 * Both take about the same time, so a long history takes half as long. The queue between them is
 * bounded; when it is full, the parser waits.
 */
public final class ParsedAhead {
  private static final int BATCH = 1_024;
  private static final int BATCHES = 4;
  private static final long POLL_MS = 50;

  private final HistoryTape tape;
  private final BlockingQueue<Batch> queue = new ArrayBlockingQueue<>(BATCHES);
  private List<Line> lines = new ArrayList<>(BATCH);

  /** Set when no more lines are needed. */
  private volatile boolean isStopped;

  private ParsedAhead(HistoryTape tape) {
    this.tape = tape;
  }

  /** Receives parsed lines, on the caller's thread and in the order of the file. */
  @FunctionalInterface
  public interface Taker {
    /**
     * Receives a line.
     *
     * @param number of the line in the file, counted from 1
     */
    void take(HistoryLine line, long number) throws IOException;
  }

  private record Line(HistoryLine read, long number) {}

  /**
   * A batch of lines. The last batch says how the history ended.
   *
   * @param torn whether an incomplete line follows; null when more batches follow or reading failed
   */
  private record Batch(List<Line> lines, @Nullable Boolean torn, @Nullable Exception failure) {}

  /**
   * Passes all complete lines after the header to a receiver.
   *
   * @return whether an incomplete line follows
   * @throws HistoryDamagedException at the first line that is neither a fact nor a note
   */
  public static boolean read(HistoryTape tape, Taker taker) throws IOException {
    ParsedAhead ahead = new ParsedAhead(tape);
    Thread parser = Thread.ofPlatform().daemon().name("history-parser").start(ahead::parse);
    try {
      while (true) {
        Batch batch = ahead.queue.take();
        for (Line line : batch.lines) {
          taker.take(line.read, line.number);
        }
        if (batch.failure != null) {
          throw batch.failure instanceof IOException e
              ? e
              : new IOException("The history cannot be parsed", batch.failure);
        }
        if (batch.torn != null) {
          return batch.torn;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while reading a history", e);
    } finally {
      ahead.isStopped = true;
      join(parser);
    }
  }

  /** Waits for the parser to stop, because the caller closes the file next. */
  private static void join(Thread parser) {
    try {
      parser.join(TimeUnit.SECONDS.toMillis(1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void parse() {
    try {
      boolean torn =
          tape.readThrough((bytes, from, to, number) -> {
            lines.add(new Line(tape.parse(bytes, from, to, number), number));
            if (lines.size() == BATCH) {
              publishBatch(null, null);
            }
          });
      publishBatch(torn, null);
    } catch (IOException | RuntimeException e) {
      publishBatch(null, e);
    }
  }

  private void publishBatch(@Nullable Boolean torn, @Nullable Exception failure) {
    Batch batch = new Batch(lines, torn, failure);
    lines = new ArrayList<>(BATCH);
    try {
      boolean taken = false;
      while (!taken && !isStopped) {
        taken = queue.offer(batch, POLL_MS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
