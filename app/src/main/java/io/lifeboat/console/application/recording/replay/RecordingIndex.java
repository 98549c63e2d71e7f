package io.lifeboat.console.application.recording.replay;

import io.lifeboat.cluster.concurrent.Threads;
import io.lifeboat.cluster.history.HistoryDamagedException;
import io.lifeboat.cluster.history.HistoryDamagedException.Damage;
import io.lifeboat.cluster.history.HistoryEnd;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.history.HistoryOrder;
import io.lifeboat.cluster.history.HistoryTape;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.recording.replay.Checkpoints.Checkpoint;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The index of a recording: the position and time of each block of lines, some states, and the
 * landmarks. It is built in the background, and can be used meanwhile. A recording that is still
 * being written is followed. Thread-safe.
 */
public final class RecordingIndex implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(RecordingIndex.class);

  private static final int PIECE = 64 * 1024;

  /** How many pieces the parser may be ahead of the fold. */
  private static final int AHEAD = 8;

  private static final int USUAL_LINE_BYTES = 250;
  private static final long FOLLOW_NANOS = 100_000_000;
  private static final long CLOSE_LIMIT_MS = 2_000;

  /** How many lines are available at least while the index is paused. */
  static final int START_LINES = 4_000;

  /** How many lines share an entry, so that the index of a day takes little memory. */
  static final int BLOCK = 256;

  private final CountDownLatch resumed = new CountDownLatch(1);
  private final HistoryTape tape;
  private final boolean followsGrowth;

  // The position and the time of the first line of each block
  private final LongColumn offsets = new LongColumn();
  private final LongColumn times = new LongColumn();

  private final Checkpoints checkpoints;
  private final Landmarks landmarks = new Landmarks();
  private final Thread thread = new Thread(this::build, "replay-index");
  private volatile IndexSnapshot reached;
  private volatile boolean closing;

  // Used by the index thread
  private final HistoryOrder order;
  private int count;
  private boolean shortOfSpace;
  private long lastMicros;

  /**
   * The progress of the index.
   *
   * @param lines how many lines are available
   * @param endMicros the time of the last available line
   * @param bytesRead how much of the file was read
   * @param bytes the length of the file
   * @param complete whether the index is complete
   * @param end how the recording ends; final once complete
   * @param shortOfSpace whether facts were left out for lack of space
   * @param damage why reading stopped, or null
   */
  public record Progress(
      int lines,
      long endMicros,
      long bytesRead,
      long bytes,
      boolean complete,
      HistoryEnd end,
      boolean shortOfSpace,
      @Nullable Damage damage) {

    /** The position of the damage that stopped reading; null if there is none. */
    public @Nullable Text describeDamage() {
      return damage == null
          ? null
          : Text.of(ReplayMsg.STATUS_DAMAGED, damage.line(), damage.column());
    }

    /** Whether the recording is whole. */
    public Text describeEnd() {
      if (shortOfSpace) {
        return Text.of(ReplayMsg.STATUS_SHORT_OF_SPACE);
      }
      if (!complete) {
        return Text.of(ReplayMsg.STATUS_FOLLOWING);
      }
      return Text.of(end == HistoryEnd.CLOSED ? ReplayMsg.STATUS_WHOLE : ReplayMsg.STATUS_TORN);
    }
  }

  /** The progress of the index, and the last state. */
  record IndexSnapshot(Progress progress, ConsoleReducer reducer) {}

  @SuppressWarnings("ArrayRecordComponent") // returned once, never compared
  private record ParsedChunk(
      long offset,
      byte[] bytes,
      List<HistoryLine> lines,
      List<Integer> starts,
      @Nullable HistoryDamagedException damage) {}

  private RecordingIndex(HistoryTape tape, boolean followsGrowth) throws IOException {
    this.tape = tape;
    this.order = new HistoryOrder(tape);
    this.followsGrowth = followsGrowth;
    this.checkpoints = new Checkpoints(tape.size() / USUAL_LINE_BYTES);
    Progress none =
        new Progress(0, 0, tape.begin(), tape.size(), false, HistoryEnd.OPEN, false, null);
    this.reached = new IndexSnapshot(none, ConsoleReducer.initial());
    thread.setDaemon(true);
  }

  /**
   * Opens a recording and starts to build its index.
   *
   * @param follows whether it is still being written, so that more lines will come
   * @throws HistoryDamagedException if it is not a recording of a known version
   */
  public static RecordingIndex open(Path file, boolean follows) throws IOException {
    RecordingIndex index = start(file, follows);
    index.resume();
    return index;
  }

  /**
   * Opens a finished recording and reads only its start until {@link #resume}. That leaves the
   * processor to a window that is being built.
   */
  public static RecordingIndex openPaused(Path file) throws IOException {
    return start(file, false);
  }

  public void resume() {
    resumed.countDown();
  }

  private static RecordingIndex start(Path file, boolean follows) throws IOException {
    HistoryTape tape = HistoryTape.open(file);
    try {
      RecordingIndex index = new RecordingIndex(tape, follows);
      index.thread.start();
      return index;
    } catch (IOException e) {
      tape.close();
      throw e;
    }
  }

  public Progress progress() {
    return reached.progress;
  }

  IndexSnapshot snapshot() {
    return reached;
  }

  public List<Landmark> landmarks() {
    return landmarks.list();
  }

  /** When the first leader was ready; -1 while it is not known. */
  long firstReadyMicros() {
    return landmarks.firstReadyMicros();
  }

  /** The times of all events so far, in order. */
  LongColumn eventTimes() {
    return landmarks.eventTimes();
  }

  /** The last block that starts at or before this time, or -1. */
  int blockAt(long micros) {
    return times.countUpTo(micros, Math.ceilDiv(progress().lines(), BLOCK)) - 1;
  }

  /** How many entries the index has. */
  int blockCount() {
    return offsets.size();
  }

  Checkpoint checkpointBefore(int lines) {
    return checkpoints.before(lines);
  }

  int checkpointCount() {
    return checkpoints.size();
  }

  /** Reads the available lines of a block again. */
  List<HistoryLine> lines(int block) throws IOException {
    Progress far = progress();
    int first = block * BLOCK;
    int wanted = Math.min(BLOCK, far.lines - first);
    long begin = offsets.get(block);
    long end = block + 1 < offsets.size() ? offsets.get(block + 1) : far.bytesRead;
    byte[] bytes = tape.read(begin, Math.toIntExact(end - begin));
    List<HistoryLine> lines = new ArrayList<>(wanted);
    int at = 0;
    while (lines.size() < wanted) {
      long number = first + lines.size() + 2L;
      if (at >= bytes.length) {
        throw tape.damaged(number, 1, FileError.FILE_CHANGED.of());
      }
      int lineBreak = HistoryTape.indexOfBreak(bytes, at);
      int stop = lineBreak < 0 ? bytes.length : lineBreak;
      if (!HistoryTape.isBlank(bytes, at, stop)) {
        lines.add(tape.parse(bytes, at, stop, number));
      }
      at = stop + 1;
    }
    return lines;
  }

  // Building

  private void build() {
    ExecutorService parser =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("replay-parser").factory());
    try {
      long offset = tape.begin();
      while (!closing) {
        offset = indexFrom(parser, offset);
        if (order.isClosed() || closing || !followsGrowth) {
          break;
        }
        LockSupport.parkNanos(FOLLOW_NANOS);
      }
      complete(offset);
    } catch (HistoryDamagedException e) {
      log.info("{}", e.getMessage());
      stopAtDamage(e.damage());
    } catch (IOException | ExecutionException e) {
      onFailure(e);
    } catch (InterruptedException e) {
      log.debug("The index was closed", e);
      Thread.currentThread().interrupt();
    } finally {
      parser.shutdownNow();
    }
  }

  private void onFailure(Exception e) {
    if (closing) {
      log.debug("The index was closed", e);
      return;
    }
    log.warn("The recording cannot be read on", e);
    stopAtDamage(new Damage(progress().lines() + 2L, 1, Phrase.verbatim(e.toString())));
  }

  private void complete(long offset) throws IOException {
    HistoryEnd end = order.end(offset < tape.size());
    Progress far = progress();
    reached =
        new IndexSnapshot(
            new Progress(
                far.lines, far.endMicros, offset, tape.size(), true, end, shortOfSpace, null),
            reached.reducer);
    long uptime = ManagementFactory.getRuntimeMXBean().getUptime();
    log.info("Indexed {} lines, {} ms after the start of the program", far.lines, uptime);
  }

  private void stopAtDamage(Damage damage) {
    Progress far = progress();
    reached =
        new IndexSnapshot(
            new Progress(
                far.lines,
                far.endMicros,
                far.bytesRead,
                far.bytes,
                true,
                HistoryEnd.DAMAGED,
                shortOfSpace,
                damage),
            reached.reducer);
  }

  /** Reads and processes all complete lines from this position. Returns the position after them. */
  private long indexFrom(ExecutorService parser, long from)
      throws IOException, InterruptedException, ExecutionException {
    Deque<Future<ParsedChunk>> ahead = new ArrayDeque<>();
    long read = from;
    long folded = from;
    boolean more = true;
    while (!closing) {
      while (more && ahead.size() < AHEAD) {
        long offset = read;
        try {
          byte[] bytes = tape.lines(offset, PIECE, count + 2L);
          more = bytes.length > 0;
          if (more) {
            ahead.add(parser.submit(() -> parse(offset, bytes)));
            read += bytes.length;
          }
        } catch (HistoryDamagedException e) {
          // The pieces before the damage are still to be folded.
          more = false;
          ahead.add(
              CompletableFuture.completedFuture(
                  new ParsedChunk(offset, new byte[0], List.of(), List.of(), e)));
        }
      }
      Future<ParsedChunk> next = ahead.poll();
      if (next == null) {
        return folded;
      }
      ParsedChunk piece = next.get();
      reduce(piece);
      if (count >= START_LINES) {
        resumed.await();
      }
      folded = piece.offset + piece.bytes.length;
    }
    return folded;
  }

  /** Line numbers are not known here. They become known when the states are computed. */
  private ParsedChunk parse(long offset, byte[] bytes) {
    List<HistoryLine> lines = new ArrayList<>();
    List<Integer> starts = new ArrayList<>();
    int at = 0;
    try {
      while (at < bytes.length) {
        int stop = HistoryTape.indexOfBreak(bytes, at);
        if (!HistoryTape.isBlank(bytes, at, stop)) {
          lines.add(tape.parse(bytes, at, stop, 1));
          starts.add(at);
        }
        at = stop + 1;
      }
    } catch (HistoryDamagedException e) {
      return new ParsedChunk(offset, bytes, lines, starts, e);
    }
    return new ParsedChunk(offset, bytes, lines, starts, null);
  }

  private void reduce(ParsedChunk piece) throws IOException {
    ConsoleReducer reducer = reached.reducer;
    for (int i = 0; i < piece.lines.size(); i++) {
      HistoryLine line = piece.lines.get(i);
      order.check(line, count + 2L);
      switch (line) {
        case HistoryLine.OfFact read -> lastMicros = Math.max(lastMicros, read.fact().atMicros());
        case HistoryLine.OfNote read -> shortOfSpace |= read.note().note().isLackOfSpace();
      }
      reducer = ReplayReducer.next(reducer, line);
      if (count % BLOCK == 0) {
        offsets.add(piece.offset + piece.starts.get(i));
        times.add(lastMicros);
      }
      count++;
      landmarks.onLine(line, reducer.state().record().events(), lastMicros);
      if (checkpoints.isDue(count)) {
        checkpoints.add(reducer);
      }
    }
    long upTo = piece.offset + piece.bytes.length;
    long size = Math.max(upTo, tape.size());
    reached =
        new IndexSnapshot(
            new Progress(count, lastMicros, upTo, size, false, HistoryEnd.OPEN, shortOfSpace, null),
            reducer);
    HistoryDamagedException damage = piece.damage;
    if (damage != null) {
      throw tape.damaged(count + 2L, damage.damage().column(), damage.damage().phrase());
    }
  }

  /** Stops the threads and closes the file. */
  @Override
  public void close() {
    closing = true;
    thread.interrupt();
    Threads.join(thread, CLOSE_LIMIT_MS);
    try {
      tape.close();
    } catch (IOException e) {
      log.warn("The recording could not be closed", e);
    }
  }
}
