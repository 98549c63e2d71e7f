package io.lifeboat.cluster.degradation.gateway;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The clocks of the gateway.
 *
 * @param wall for the circuit breaker
 * @param nanos for deadlines, as {@link System#nanoTime}
 */
record Clocks(InstantSource wall, LongSupplier nanos) {
  private static final long ORIGIN_NANOS = System.nanoTime();

  /** An open breaker would stay open for as long as the system's wall clock is set back. */
  static final Clocks SYSTEM =
      new Clocks(() -> Instant.EPOCH.plusNanos(System.nanoTime() - ORIGIN_NANOS), System::nanoTime);
}
