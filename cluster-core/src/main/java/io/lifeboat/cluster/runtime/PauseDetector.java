package io.lifeboat.cluster.runtime;

/**
 * Detects that the whole process stopped for a while, because the machine was busy or suspended.
 * Running threads report every few milliseconds, so a long time without a report is a pause.
 * Confined to one thread.
 */
final class PauseDetector {
  /**
   * The shortest delay that counts as a pause. On a busy machine a thread may wait almost this
   * long.
   */
  static final long SHORTEST_MICROS = 250_000;

  private final long periodMicros;
  private long aliveMicros;

  /**
   * Starts at time 0.
   *
   * @param periodMicros the longest time between two reports
   */
  PauseDetector(long periodMicros) {
    this.periodMicros = periodMicros;
  }

  /** A thread ran at this time. */
  void recordActivity(long atMicros) {
    aliveMicros = Math.max(aliveMicros, atMicros);
  }

  /** When the last report came. */
  long lastActivityMicros() {
    return aliveMicros;
  }

  /**
   * Adds a report.
   *
   * @return how long the process stopped before it, or 0
   */
  long detectPause(long atMicros) {
    long silent = atMicros - aliveMicros;
    recordActivity(atMicros);
    return silent >= periodMicros + SHORTEST_MICROS ? silent : 0;
  }
}
