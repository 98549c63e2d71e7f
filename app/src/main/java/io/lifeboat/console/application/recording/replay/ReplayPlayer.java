package io.lifeboat.console.application.recording.replay;

import io.lifeboat.cluster.concurrent.Threads;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.recording.SideNotes;
import io.lifeboat.console.application.recording.SideNotes.SideNote;
import io.lifeboat.console.application.recording.replay.Landmark.Kind;
import io.lifeboat.console.application.recording.replay.RecordingIndex.Progress;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plays a recording. Requests take effect a moment later, on a separate thread. If several moments
 * are requested, only the last one counts. Thread-safe.
 */
public final class ReplayPlayer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ReplayPlayer.class);
  private static final long NANOS_PER_MICRO = 1_000;
  private static final long FRAME_NANOS = 15_000_000;
  private static final long IDLE_NANOS = 100_000_000;
  private static final int FIRST_LINES = 2_000;
  private static final long CLOSE_LIMIT_MS = 2_000;

  private final RecordingIndex index;
  private final Path file;
  private final LongSupplier nanoTime;
  private final ReplayCursor cursor;
  private final Thread thread = new Thread(this::run, "replay-player");
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition asked = lock.newCondition();

  // Guarded by the lock
  private @Nullable Long targetMicros = 0L;
  private long takenMicros; // the moment that is shown, or being computed
  private boolean playing;
  private boolean toEnd;
  private boolean isFirstFrame;
  private ReplaySpeed speed = ReplaySpeed.ONE;
  private long anchorMicros;
  private long anchorNanos;
  private long frameNanos;
  private boolean closed;
  private SideNotes notes = SideNotes.NONE;
  private @Nullable Text notesProblem;

  private volatile ReplayFrame shown = new ReplayFrame(0, ConsoleState.BLANK);

  /** A moment with its state. */
  private record ReplayFrame(long micros, ConsoleState state) {}

  /**
   * The state of the player.
   *
   * @param atMicros the current moment
   * @param notesProblem why notes cannot be saved, or null
   */
  public record PlaybackStatus(
      long atMicros,
      boolean playing,
      ReplaySpeed speed,
      Progress progress,
      @Nullable Text notesProblem) {}

  private ReplayPlayer(Path file, RecordingIndex index, LongSupplier nanoTime) {
    this.file = file;
    this.index = index;
    this.nanoTime = nanoTime;
    this.cursor = new ReplayCursor(index);
    thread.setDaemon(true);
  }

  /**
   * Creates a player at the start of this recording. Closing it closes the index.
   *
   * @param file the recording; notes are saved next to it
   */
  public static ReplayPlayer of(Path file, RecordingIndex index) {
    return of(file, index, System::nanoTime);
  }

  static ReplayPlayer of(Path file, RecordingIndex index, LongSupplier nanoTime) {
    ReplayPlayer player = new ReplayPlayer(file, index, nanoTime);
    player.readNotes();
    player.thread.start();
    return player;
  }

  /** The state at the current moment. */
  public ConsoleState latest() {
    return shown.state;
  }

  public RecordingIndex index() {
    return index;
  }

  public Path file() {
    return file;
  }

  public PlaybackStatus status() {
    Progress progress = index.progress();
    return readLocked(
        () -> new PlaybackStatus(shown.micros, playing, speed, progress, notesProblem));
  }

  /** The moment that was last requested, which the status may not show yet. */
  public long requestedMicros() {
    return readLocked(this::currentMicros);
  }

  // Transport

  /** Plays from the current moment, or from the start when it is at the end. */
  public void play() {
    runLocked(() -> {
      long from = currentMicros();
      boolean over = index.progress().complete() && from >= index.progress().endMicros();
      playing = true;
      setAnchor(over ? 0 : from);
      // Playing from the current position needs no new state.
      targetMicros = takenMicros == anchorMicros ? null : anchorMicros;
    });
  }

  public void pause() {
    runLocked(() -> {
      playing = false;
      toEnd = false;
    });
  }

  public void toggle() {
    if (status().playing()) {
      pause();
    } else {
      play();
    }
  }

  public void setSpeed(ReplaySpeed next) {
    runLocked(() -> {
      setAnchor(currentMicros());
      speed = next;
    });
  }

  public void slowDown() {
    setSpeed(status().speed().slower());
  }

  public void speedUp() {
    setSpeed(status().speed().faster());
  }

  /** Moves to this moment, or the nearest available one. */
  public void seek(long micros) {
    runLocked(() -> {
      toEnd = false;
      goTo(micros);
    });
  }

  /** Moves to the first interesting moment, when the first leader was ready. */
  public void seekToFirstLeader() {
    runLocked(() -> {
      isFirstFrame = true;
      targetMicros = null;
    });
  }

  /** Moves forwards or backwards by this time. */
  public void seekBy(long micros) {
    runLocked(() -> {
      toEnd = false;
      goTo(currentMicros() + micros);
    });
  }

  /** Moves to the last moment, and stays at the end while more is read. */
  public void seekToEnd() {
    runLocked(() -> {
      playing = false;
      toEnd = true;
      goTo(index.progress().endMicros());
    });
  }

  /** Moves to the next event, if there is one. */
  public boolean nextEvent() {
    LongColumn all = index.eventTimes();
    return stopAt(now -> {
      int next = all.countUpTo(now, all.size());
      return next < all.size() ? all.get(next) : -1;
    });
  }

  /** Moves to the previous event, if there is one. */
  public boolean previousEvent() {
    LongColumn all = index.eventTimes();
    return stopAt(now -> {
      int before = all.countUpTo(now - 1, all.size()) - 1;
      return before >= 0 ? all.get(before) : -1;
    });
  }

  /** Moves to the next landmark of this kind, if there is one. */
  public boolean next(Kind kind) {
    return stopAt(now ->
        landmarks().stream()
            .filter(mark -> mark.kind() == kind && mark.atMicros() > now)
            .mapToLong(Landmark::atMicros)
            .findFirst()
            .orElse(-1));
  }

  /** Moves to the previous landmark of this kind, if there is one. */
  public boolean previous(Kind kind) {
    return stopAt(now ->
        landmarks().stream()
            .filter(mark -> mark.kind() == kind && mark.atMicros() < now)
            .mapToLong(Landmark::atMicros)
            .max()
            .orElse(-1));
  }

  private boolean stopAt(ToLongFunction<Long> where) {
    long[] found = {-1};
    runLocked(() -> {
      found[0] = where.applyAsLong(currentMicros());
      if (found[0] >= 0) {
        playing = false;
        toEnd = false;
        goTo(found[0]);
      }
    });
    return found[0] >= 0;
  }

  // Notes

  /** All notes in the recording and next to it, sorted by time. */
  public List<Landmark> landmarks() {
    List<Landmark> all = new ArrayList<>(index.landmarks());
    for (SideNote note : notes().notes()) {
      Kind kind = note.bookmark() ? Kind.BOOKMARK : Kind.NOTE;
      all.add(new Landmark(note.atMicros(), kind, Text.of(ReplayMsg.MARK_SAID, note.text())));
    }
    all.sort(Comparator.comparingLong(Landmark::atMicros));
    return all;
  }

  /** The notes next to the recording. */
  public SideNotes notes() {
    return readLocked(() -> notes);
  }

  /** Saves a note about the current moment next to the recording. */
  public void addNote(String text, boolean bookmark) {
    SideNote note = new SideNote(shown.micros, text.strip(), bookmark);
    saveNotes(notes().plus(note));
  }

  private void saveNotes(SideNotes next) {
    runLocked(() -> notes = next);
    Thread.ofVirtual()
        .name("replay-notes")
        .start(() -> {
          lock.lock();
          try {
            notes.save(file);
            notesProblem = null;
          } catch (IOException e) {
            log.warn("The notes beside {} cannot be kept", file.getFileName(), e);
            notesProblem = FileErrorText.of(e);
          } finally {
            lock.unlock();
          }
        });
  }

  private void readNotes() {
    try {
      notes = SideNotes.of(file);
    } catch (IOException e) {
      log.warn("The notes beside {} cannot be read", file.getFileName(), e);
      notesProblem = FileErrorText.of(e);
    }
  }

  // The thread

  private void runLocked(Runnable change) {
    lock.lock();
    try {
      change.run();
      asked.signal();
    } finally {
      lock.unlock();
    }
  }

  private <T> T readLocked(Supplier<T> read) {
    lock.lock();
    try {
      return read.get();
    } finally {
      lock.unlock();
    }
  }

  private void goTo(long micros) {
    isFirstFrame = false;
    targetMicros = Math.max(0, micros);
    setAnchor(targetMicros);
  }

  private void setAnchor(long micros) {
    anchorMicros = micros;
    anchorNanos = nanoTime.getAsLong();
  }

  /** The current moment, or the one that was requested. */
  private long currentMicros() {
    Long wanted = targetMicros;
    long end = index.progress().endMicros();
    return Math.min(wanted == null ? takenMicros : wanted, Math.max(end, takenMicros));
  }

  private void run() {
    try {
      for (long wanted = awaitNextPosition(); wanted >= 0; wanted = awaitNextPosition()) {
        ConsoleReducer reducer = cursor.goTo(wanted);
        shown = new ReplayFrame(wanted, reducer.state());
      }
    } catch (InterruptedException e) {
      log.debug("The player was closed", e);
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      if (!readLocked(() -> closed)) {
        log.error("The recording cannot be read", e);
      }
    }
  }

  private long markTaken(long micros) {
    takenMicros = micros;
    return micros;
  }

  /** Waits for the next moment to show; -1 when it is closed. */
  private long awaitNextPosition() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (!closed) {
        Progress progress = index.progress();
        long end = progress.endMicros();
        long ready = index.firstReadyMicros();
        if (isFirstFrame && (ready >= 0 || progress.lines() > FIRST_LINES || progress.complete())) {
          goTo(Math.max(0, ready));
        }
        Long wanted = targetMicros;
        if (wanted != null && (wanted <= end || progress.complete() || shown.micros < end)) {
          long moment = Math.min(wanted, end);
          targetMicros = wanted <= end || progress.complete() ? null : wanted;
          if (targetMicros == null && playing) {
            setAnchor(moment);
          }
          return markTaken(moment);
        }
        if (toEnd && end > shown.micros) {
          return markTaken(end);
        }
        long sinceFrame = System.nanoTime() - frameNanos;
        if (wanted == null && playing && sinceFrame >= FRAME_NANOS) {
          long passed = (nanoTime.getAsLong() - anchorNanos) / NANOS_PER_MICRO;
          long moment = anchorMicros + (long) (passed * speed.factor());
          if (moment >= end && progress.complete()) {
            playing = false;
            return markTaken(end);
          }
          if (Math.min(moment, end) > shown.micros) {
            frameNanos = System.nanoTime();
            return markTaken(Math.min(moment, end));
          }
        }
        long nanos = playing || isFirstFrame || wanted != null ? FRAME_NANOS : IDLE_NANOS;
        long left = asked.awaitNanos(nanos);
        log.trace("Woken {} ns before its time", left);
      }
      return -1;
    } finally {
      lock.unlock();
    }
  }

  /** Stops the threads and closes the recording. */
  @Override
  public void close() {
    runLocked(() -> closed = true);
    if (!Threads.join(thread, CLOSE_LIMIT_MS)) {
      thread.interrupt();
    }
    index.close();
  }
}
