package io.lifeboat.console.application.state.reducer;

import java.util.function.LongSupplier;

/**
 * Estimates the current time on the fact clock. Each fact arrives some time after it was observed,
 * so the fastest fact gives the best estimate. The estimate is never ahead of the true time and
 * never goes backwards. It is 0 before the first fact.
 */
final class FactClock {
  private static final long NANOS_PER_MICRO = 1_000;

  private final LongSupplier nanoTime;
  private boolean running;
  private long aheadMicros;

  /**
   * Creates a clock that is driven by the given one.
   *
   * @param nanoTime a monotonic clock in nanoseconds
   */
  FactClock(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records that a fact with this timestamp has arrived. */
  void observe(long atMicros) {
    long ahead = atMicros - localMicros();
    aheadMicros = running ? Math.max(aheadMicros, ahead) : ahead;
    running = true;
  }

  long nowMicros() {
    return running ? localMicros() + aheadMicros : 0;
  }

  private long localMicros() {
    return nanoTime.getAsLong() / NANOS_PER_MICRO;
  }
}
