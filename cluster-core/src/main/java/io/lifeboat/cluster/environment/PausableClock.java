package io.lifeboat.cluster.environment;

import java.time.Instant;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/** The machine's clock, without the time in which it was paused. Thread-safe. */
final class PausableClock {
  private final StampedLock lock = new StampedLock();
  private volatile long lostNanos;
  private volatile long pausedAtNanos;
  private volatile @Nullable Instant pausedAt;

  boolean isPaused() {
    return pausedAt != null;
  }

  /** A reading that overlaps a pause is repeated, or it could be later than the next one. */
  long nanoTime() {
    while (true) {
      long stamp = lock.tryOptimisticRead();
      long now = isPaused() ? pausedAtNanos : System.nanoTime() - lostNanos;
      if (lock.validate(stamp)) {
        return now;
      }
      Thread.onSpinWait();
    }
  }

  Instant instant() {
    Instant stopped = pausedAt;
    return stopped == null ? Instant.now().minusNanos(lostNanos) : stopped;
  }

  void setPaused(boolean paused) {
    long stamp = lock.writeLock();
    try {
      if (paused && !isPaused()) {
        pausedAtNanos = System.nanoTime() - lostNanos;
        pausedAt = instant();
      } else if (!paused && isPaused()) {
        lostNanos = System.nanoTime() - pausedAtNanos;
        pausedAt = null;
      }
    } finally {
      lock.unlockWrite(stamp);
    }
  }
}
