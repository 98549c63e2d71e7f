package io.lifeboat.cluster.degradation.script;

/**
 * Budgets with the one limit that a test is about: which of several comes first is up to chance.
 */
final class Budgets {
  private static final long HOURS_MILLIS = 10_000_000;

  private Budgets() {}

  /** Of processor time; a machine that has too much to do never reaches its patience. */
  static Budget onlyTime(long cpuMillis) {
    return new Budget(
        new TimeLimit(cpuMillis, HOURS_MILLIS, Budget.STEP_MILLIS), Long.MAX_VALUE / 2);
  }

  /** Of elapsed time, for work that waits. */
  static Budget onlyElapsed(long millis) {
    return new Budget(new TimeLimit(millis, millis, Budget.STEP_MILLIS), Long.MAX_VALUE / 2);
  }
}
