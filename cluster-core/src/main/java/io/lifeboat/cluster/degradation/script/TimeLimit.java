package io.lifeboat.cluster.degradation.script;

/**
 * The last resort against work that no count limits. See {@link TimeMeter} for how time is counted.
 *
 * @param cpuMillis processor time of the thread that runs the script
 * @param wallMillis elapsed time, for a script that waits without using the processor
 * @param stepMillis the most that the time between two samples counts, and so the most that a stall
 *     of the machine can cost
 */
record TimeLimit(long cpuMillis, long wallMillis, long stepMillis) {
  private static final long PATIENCE = 10;

  TimeLimit {
    if (stepMillis <= 0 || cpuMillis <= stepMillis || wallMillis < cpuMillis) {
      throw new IllegalArgumentException("Expected 0 < step < processor time <= elapsed time");
    }
  }

  /** A limit that allows ten times as much elapsed time as processor time. */
  static TimeLimit of(long cpuMillis, long stepMillis) {
    return new TimeLimit(cpuMillis, PATIENCE * cpuMillis, stepMillis);
  }
}
