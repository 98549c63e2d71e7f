package io.lifeboat.console.application.recording;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows all consoles that a recording is in use, or that one of them is cleaning up the folder. It
 * lasts until it is closed or its process dies. Where files cannot be locked, it has no effect.
 * Thread-safe.
 *
 * <p>Each lock is one byte of the folder's lock file, which a process opens only once. A lock on
 * the recording itself would be lost whenever another reader in the process closes that file.
 */
public final class RecordingLock implements AutoCloseable {
  static final RecordingLock NONE = new RecordingLock(null);

  private static final Logger log = LoggerFactory.getLogger(RecordingLock.class);
  private static final String FILE = ".lock";
  private static final long CLEANUP = 0;

  // Guarded by the class
  private static final Map<Path, FileChannel> CHANNELS = new HashMap<>();
  private static final Map<Place, Held> HELD = new HashMap<>();

  private record Place(Path file, long position) {
    static Place ofCleanup(Path folder) throws IOException {
      return new Place(folder.toRealPath().resolve(FILE), CLEANUP);
    }

    /** If two names have the same hash, a recording only waits for a later cleanup. */
    static Place of(Path folder, Path recording) throws IOException {
      long hash = Integer.toUnsignedLong(String.valueOf(recording.getFileName()).hashCode());
      return new Place(ofCleanup(folder).file(), CLEANUP + 1 + hash);
    }
  }

  private record Held(FileLock lock, int users) {}

  private @Nullable Place place;

  private RecordingLock(@Nullable Place place) {
    this.place = place;
  }

  /** Marks a recording of this folder as in use. Any number of consoles may do so. */
  static synchronized RecordingLock use(Path folder, Path recording) {
    try {
      return acquire(Place.of(folder, recording), true).orElse(NONE);
    } catch (IOException e) {
      log.debug("{} cannot be locked", recording.getFileName(), e);
      return NONE;
    }
  }

  static synchronized boolean isInUse(Path folder, Path recording) {
    try {
      Optional<RecordingLock> probe = acquire(Place.of(folder, recording), false);
      probe.ifPresent(RecordingLock::close);
      return probe.isEmpty();
    } catch (IOException e) {
      log.debug("{} cannot be locked", recording.getFileName(), e);
      return false;
    }
  }

  /** Empty while another cleanup of this folder is running. */
  static synchronized Optional<RecordingLock> tryCleanup(Path folder) {
    try {
      return acquire(Place.ofCleanup(folder), false);
    } catch (IOException e) {
      log.debug("The folder cannot be locked", e);
      return Optional.of(NONE);
    }
  }

  private static Optional<RecordingLock> acquire(Place place, boolean shared) throws IOException {
    Held held = HELD.get(place);
    if (held != null && !shared) {
      return Optional.empty();
    }
    try {
      FileLock lock = held == null ? lock(place, shared) : held.lock();
      if (lock == null) {
        return Optional.empty();
      }
      HELD.put(place, new Held(lock, held == null ? 1 : held.users() + 1));
      return Optional.of(new RecordingLock(place));
    } finally {
      closeIfUnused(place.file());
    }
  }

  private static @Nullable FileLock lock(Place place, boolean shared) throws IOException {
    FileChannel channel = CHANNELS.get(place.file());
    if (channel == null) {
      channel =
          FileChannel.open(
              place.file(),
              StandardOpenOption.CREATE,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE);
      CHANNELS.put(place.file(), channel);
    }
    FileLock lock = channel.tryLock(place.position(), 1, shared);
    // Only another console's isInUse can be in the way of a shared lock, and only for a moment.
    return lock == null && shared ? channel.lock(place.position(), 1, true) : lock;
  }

  private static void closeIfUnused(Path file) throws IOException {
    if (HELD.keySet().stream().noneMatch(each -> each.file().equals(file))) {
      FileChannel channel = CHANNELS.remove(file);
      if (channel != null) {
        channel.close();
      }
    }
  }

  private static void release(Place place) throws IOException {
    Held held = Objects.requireNonNull(HELD.remove(place));
    if (held.users() > 1) {
      HELD.put(place, new Held(held.lock(), held.users() - 1));
      return;
    }
    try {
      held.lock().release();
    } finally {
      closeIfUnused(place.file());
    }
  }

  /** Idempotent. */
  @Override
  public void close() {
    synchronized (RecordingLock.class) {
      Place mine = place;
      place = null;
      try {
        if (mine != null) {
          release(mine);
        }
      } catch (IOException e) {
        log.debug("The lock ends with the process", e);
      }
    }
  }
}
