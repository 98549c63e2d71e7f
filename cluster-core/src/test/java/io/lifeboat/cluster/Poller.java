package io.lifeboat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.environment.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits on a cluster's clock. Awaitility would keep simulated time from passing. */
public record Poller(Environment environment, Duration limit, Duration interval) {
  public Poller(Environment environment, Duration limit) {
    this(environment, limit, Duration.ofMillis(100));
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

  /** Repeats an attempt until it has a result. */
  public <T> T untilPresent(String what, Supplier<Optional<T>> attempt) {
    Optional<T> result = pollFor(attempt);
    assertThat(result).as("%s within %d s", what, limit.toSeconds()).isPresent();
    return result.orElseThrow();
  }

  /** Like {@link #untilPresent}, but empty after the limit. */
  public <T> Optional<T> pollFor(Supplier<Optional<T>> attempt) {
    List<T> results = new ArrayList<>();
    poll(() -> attempt.get().map(results::add).isPresent());
    return results.stream().findFirst();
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
