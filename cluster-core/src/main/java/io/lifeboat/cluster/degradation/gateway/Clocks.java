package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.environment.Environment;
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
  /** An open breaker would stay open for as long as the system's wall clock is set back. */
  static Clocks of(Environment environment) {
    long origin = environment.nanoTime();
    return new Clocks(
        () -> Instant.EPOCH.plusNanos(environment.nanoTime() - origin), environment::nanoTime);
  }
}
