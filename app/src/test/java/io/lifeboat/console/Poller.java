package io.lifeboat.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.environment.Environment;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits on a cluster's clock. Awaitility would keep simulated time from passing. */
public record Poller(Environment environment, Duration limit, Duration interval) {
  public Poller(Environment environment, Duration limit) {
    this(environment, limit, Duration.ofMillis(50));
  }

  /** Returns whether the condition held within the limit. It may itself wait for the cluster. */
  public boolean poll(BooleanSupplier condition) {
    long deadline = environment.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (environment.nanoTime() - deadline > 0) {
        return false;
      }
      pause();
    }
    return true;
  }

  public void until(String what, BooleanSupplier condition) {
    assertThat(poll(condition)).as("%s within %d s", what, limit.toSeconds()).isTrue();
  }

  public void untilAsserted(Runnable assertion) {
    if (!poll(() -> passes(assertion))) {
      assertion.run();
    }
  }

  private static boolean passes(Runnable assertion) {
    try {
      assertion.run();
      return true;
    } catch (AssertionError _) {
      return false;
    }
  }

  private void pause() {
    try {
      environment.sleep(interval);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
