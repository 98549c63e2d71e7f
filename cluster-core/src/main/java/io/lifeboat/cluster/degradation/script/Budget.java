package io.lifeboat.cluster.degradation.script;

/**
 * The limits for one piece of work in Python. The gate has already limited the number of steps, so
 * the times only guard against a hole in it. They are far above what a valid policy needs.
 *
 * @param time time of the thread that runs it
 * @param bytes how much that thread may allocate
 */
record Budget(TimeLimit time, long bytes) {
  /** A few times the interval at which the watchdog takes samples. */
  static final long STEP_MILLIS = 10;

  /** The budget for one decision. A warmed-up decision takes 0.05 ms. */
  static final Budget DECISION = new Budget(TimeLimit.of(2_000, STEP_MILLIS), 64L << 20);

  /**
   * The budget for reading and checking a source, and for the first decisions, whose code is not
   * compiled yet.
   */
  static final Budget LOADING = new Budget(TimeLimit.of(10_000, STEP_MILLIS), 256L << 20);

  /** The budget for starting Python, which unpacks its library the first time. */
  static final Budget STARTING = new Budget(TimeLimit.of(120_000, STEP_MILLIS), Long.MAX_VALUE / 2);
}
