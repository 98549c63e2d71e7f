package io.lifeboat.console.application.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.environment.Environment;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits on a cluster's clock, real or simulated. Conditions run on the caller's thread. */
public record Polling(Environment environment, Duration interval) {
  /** Fails if the condition is still false after the limit. */
  public void until(String what, Duration limit, BooleanSupplier condition) {
    long begun = environment.nanoTime();
    while (!condition.getAsBoolean()) {
      assertThat(Duration.ofNanos(environment.nanoTime() - begun))
          .as("the wait for %s", what)
          .isLessThan(limit);
      try {
        environment.sleep(interval);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new AssertionError("interrupted in the wait for " + what, e);
      }
    }
  }
}
