package io.lifeboat.cluster.runtime;

/**
 * Detects that the whole process stopped for a while, because the machine was busy or suspended.
 * Running threads report every few milliseconds, so a long time without a report is a pause.
 * Thread-safe.
 */
final class PauseDetector {
  /**
   * The shortest delay that counts as a pause. On a busy machine a thread may wait almost this
   * long.
   */
  static final long SHORTEST_MICROS = 250_000;

  /** Reports that follow each other more closely take no lock. */
  private static final long RESOLUTION_MICROS = 10_000;

  private final long periodMicros;
  private final Listener listener;
  private volatile long aliveMicros;

  interface Listener {
    /** Called on the first thread that runs again. The others wait in their reports meanwhile. */
    void onPause(long fromMicros, long untilMicros);
  }

  /**
   * Starts at time 0.
   *
   * @param periodMicros the longest time between two reports
   */
  PauseDetector(long periodMicros, Listener listener) {
    this.periodMicros = periodMicros;
    this.listener = listener;
  }

  /** A thread ran at this time. */
  void recordActivity(long atMicros) {
    if (atMicros - aliveMicros < RESOLUTION_MICROS) {
      return;
    }
    synchronized (this) {
      if (atMicros - aliveMicros >= periodMicros + SHORTEST_MICROS) {
        listener.onPause(aliveMicros, atMicros);
      }
      aliveMicros = Math.max(aliveMicros, atMicros);
    }
  }
}
