package io.lifeboat.cluster.history;

import io.lifeboat.cluster.concurrent.Threads;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.text.Gzip;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps facts as lines of JSON in a file, on a separate thread. Data handed to the operating system
 * survives a crash of this process up to the last full line. A file whose name ends in {@code .gz}
 * is written in gzip, and limits apply to its unpacked size.
 *
 * <p>Events are lost last. If the disk is too slow, levels and client operations are dropped from
 * the queue first, and the gap is noted in the file. If space is short, they are left out, see
 * {@link HistorySpaceBudget}. At {@code maxBytes}, writing stops, because a replay needs the oldest
 * facts.
 */
public final class HistoryWriter implements FactListener, AutoCloseable {
  /** 2 GiB: five nodes at the default load are recorded whole for more than 15 hours. */
  public static final long DEFAULT_MAX_BYTES = 2L * 1024 * 1024 * 1024;

  private static final Logger LOG = LoggerFactory.getLogger(HistoryWriter.class);
  private static final int QUEUE_CAPACITY = 16_384;
  private static final int BATCH = 1_024;
  private static final int GZIP_BUFFER_BYTES = 64 * 1024;

  /** How long an event waits for others, to be written with them. */
  private static final long GATHERING_NANOS = 100_000_000L;

  /** How long levels wait if no event follows. They arrive a hundred times a second. */
  private static final long LEVELS_NANOS = 1_000_000_000L;

  private static final long ROOM_POLL_NANOS = 1_000_000L;
  private static final long CLOSE_LIMIT_MS = 10_000;

  private static final byte[] NOTHING = {};

  private final Path file;
  private final int queueCapacity;
  private final BlockingQueue<FactRecord> queue;
  private final AtomicLong dropped = new AtomicLong();
  private final OutputStream out;
  private final UnaryOperator<String> cleaned;
  private final Thread thread;
  private volatile long lastOffered;
  private volatile boolean isSimulated;
  private volatile boolean urgent;
  private volatile boolean closing;
  private volatile @Nullable IOException failure;
  private Consumer<IOException> failureListener = e -> {};
  private volatile Consumer<HistoryNote> shortageListener = note -> {};

  // Used only by the writer's thread after its start.
  private final HistorySpaceBudget space;
  private long bytes;
  private long written;
  private long lastSequence;
  private boolean full;

  private HistoryWriter(
      Path file,
      OutputStream out,
      long maxBytes,
      int queueCapacity,
      InstantSource clock,
      UnaryOperator<String> cleaned)
      throws IOException {
    this.file = file;
    this.out = out;
    this.cleaned = cleaned;
    this.space = new HistorySpaceBudget(maxBytes, this::freeBytes);
    this.queueCapacity = queueCapacity;
    this.queue = new ArrayBlockingQueue<>(queueCapacity);
    write(encodeLine(FactJson.write(new HistoryHeader(HistoryHeader.VERSION, clock.instant()))));
    this.thread = new Thread(this::run, "history-writer");
    this.thread.setDaemon(true);
  }

  /**
   * Starts a history and replaces the content of the file.
   *
   * @param cleaned changes each line on the writer's thread; the result must be a valid fact line
   */
  public static HistoryWriter open(Path file, long maxBytes, UnaryOperator<String> cleaned)
      throws IOException {
    return open(file, maxBytes, QUEUE_CAPACITY, InstantSource.system(), cleaned);
  }

  static HistoryWriter open(
      Path file,
      long maxBytes,
      int queueCapacity,
      InstantSource clock,
      UnaryOperator<String> cleaned)
      throws IOException {
    OutputStream out = Files.newOutputStream(file);
    try {
      if (Gzip.isAskedFor(file.toString())) {
        out = new GZIPOutputStream(out, GZIP_BUFFER_BYTES, /* syncFlush= */ true);
      }
      HistoryWriter writer = new HistoryWriter(file, out, maxBytes, queueCapacity, clock, cleaned);
      writer.thread.start();
      return writer;
    } catch (IOException e) {
      out.close();
      throw e;
    }
  }

  @Override
  public void onFact(FactRecord record) {
    if (closing) {
      return;
    }
    lastOffered = record.sequence();
    if (record.fact() instanceof Fact.ClusterStarting starting) {
      isSimulated = starting.simulated();
    }
    // Simulated time stands still meanwhile, so the cluster can wait for the disk.
    while (isSimulated && !hasRoomForLevels() && thread.isAlive()) {
      LockSupport.parkNanos(ROOM_POLL_NANOS);
    }
    boolean isEvent = !HistorySpaceBudget.isOptional(record.fact());
    boolean hasRoom = isEvent || hasRoomForLevels();
    if (!hasRoom || !queue.offer(record)) {
      dropped.incrementAndGet();
    }
    if (isBatchReady() || (!urgent && isEvent)) {
      urgent = true;
      LockSupport.unpark(thread);
    }
  }

  private boolean hasRoomForLevels() {
    return queue.size() < queueCapacity / 4 * 3;
  }

  private boolean isBatchReady() {
    return queue.size() >= Math.min(BATCH, queueCapacity / 2);
  }

  /** How many facts were dropped because the queue was full. */
  public long dropped() {
    return dropped.get();
  }

  /** Why writing failed; empty if it has not. */
  public Optional<IOException> failure() {
    return Optional.ofNullable(failure);
  }

  /** Sets the listener for a failure. It is called on any thread, at once if writing has failed. */
  public synchronized void onFailure(Consumer<IOException> listener) {
    failureListener = listener;
    failure().ifPresent(listener);
  }

  private synchronized void fail(IOException cause) {
    failure = cause;
    failureListener.accept(cause);
  }

  /** Sets the listener for the notes about lack of space. It is called on the writer's thread. */
  public void onShortage(Consumer<HistoryNote> listener) {
    shortageListener = listener;
  }

  /** Writes the queued facts, closes the file and ends the thread. Idempotent. */
  @Override
  public void close() {
    closing = true;
    LockSupport.unpark(thread);
    if (!Threads.join(thread, CLOSE_LIMIT_MS)) {
      fail(new IOException("the disk did not take the rest within the time limit"));
    }
  }

  private void run() {
    try (out) {
      List<FactRecord> batch = new ArrayList<>(BATCH);
      while (true) {
        boolean last = closing;
        takeBatch(batch);
        if (batch.isEmpty() && last) {
          break;
        }
        writeAll(batch);
        batch.clear();
      }
      writeEnd();
    } catch (IOException e) {
      fail(e);
      LOG.error(
          "history {} ends early: it could not be written: {}", file.getFileName(), e.getMessage());
      LOG.debug("Where it failed", e);
    } catch (InterruptedException e) {
      fail(new IOException("the writer was interrupted", e));
      Thread.currentThread().interrupt();
    }
  }

  private void takeBatch(List<FactRecord> batch) throws InterruptedException {
    if (!closing && !urgent) {
      LockSupport.parkNanos(LEVELS_NANOS);
    }
    if (!closing && !isBatchReady()) {
      LockSupport.parkNanos(GATHERING_NANOS);
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    urgent = false;
    queue.drainTo(batch, BATCH);
    if (!queue.isEmpty()) {
      urgent = true;
    }
  }

  /**
   * Writes the whole batch at once, so that a crash between two batches leaves only complete lines.
   */
  private void writeAll(List<FactRecord> batch) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (FactRecord record : batch) {
      long missing = missingBefore(record.sequence());
      lastSequence = record.sequence();
      if (!full) {
        append(text, record, missing);
      }
    }
    text.writeTo(out);
    out.flush();
  }

  private void append(ByteArrayOutputStream text, FactRecord record, long missing) {
    boolean leftOut = space.shouldOmit(record.fact());
    byte[] note = missing > 0 ? encodeNote(HistoryNote.Kind.FACTS_MISSING, missing) : NOTHING;
    byte[] line = leftOut ? NOTHING : encodeLine(cleaned.apply(FactJson.toLine(record)));
    if (!space.canGrowTo(bytes + note.length + line.length)) {
      full = true;
      reportShortage(text, HistoryNote.Kind.FULL);
      return;
    }
    append(text, note);
    append(text, line);
    written += leftOut ? 0 : 1;
    HistoryNote.Kind shortage = space.updateSize(bytes);
    if (shortage != null) {
      reportShortage(text, shortage);
    }
  }

  private void reportShortage(ByteArrayOutputStream text, HistoryNote.Kind shortage) {
    HistoryNote note = new HistoryNote(shortage, bytes);
    append(text, encodeLine(FactJson.write(note)));
    LOG.warn("history {} is short of space: {}", file.getFileName(), note);
    shortageListener.accept(note);
  }

  private long freeBytes() {
    try {
      FileStore disk = Files.getFileStore(file);
      // Pipes and some network drives report no size.
      return disk.getTotalSpace() == 0 ? Long.MAX_VALUE : disk.getUsableSpace();
    } catch (IOException e) {
      LOG.debug("The free space is not known", e);
      return Long.MAX_VALUE;
    }
  }

  private void append(ByteArrayOutputStream text, byte[] line) {
    text.writeBytes(line);
    bytes += line.length;
  }

  private long missingBefore(long sequence) {
    return lastSequence == 0 ? 0 : Math.max(0, sequence - lastSequence - 1);
  }

  private void writeEnd() throws IOException {
    long missing = missingBefore(lastOffered + 1);
    if (missing > 0 && !full) {
      write(encodeNote(HistoryNote.Kind.FACTS_MISSING, missing));
    }
    write(encodeNote(HistoryNote.Kind.CLOSED, written));
  }

  private void write(byte[] line) throws IOException {
    out.write(line);
    out.flush();
    bytes += line.length;
  }

  private static byte[] encodeNote(HistoryNote.Kind kind, long count) {
    return encodeLine(FactJson.write(new HistoryNote(kind, count)));
  }

  private static byte[] encodeLine(String text) {
    return (text + "\n").getBytes(StandardCharsets.UTF_8);
  }
}
