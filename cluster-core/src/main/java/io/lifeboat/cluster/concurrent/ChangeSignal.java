package io.lifeboat.cluster.concurrent;

import io.lifeboat.cluster.environment.Environment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/** Lets threads wait for a condition on a state that another thread changes. */
public final class ChangeSignal {
  private final Environment environment;
  private final List<Waiter> waiters = new CopyOnWriteArrayList<>();

  private record Waiter(BooleanSupplier condition, CompletableFuture<Void> met) {
    void check() {
      if (condition.getAsBoolean()) {
        met.complete(null);
      }
    }
  }

  public ChangeSignal(Environment environment) {
    this.environment = environment;
  }

  /** Call after each change. It tests the conditions, so that no thread wakes in vain. */
  public void signal() {
    waiters.forEach(Waiter::check);
  }

  /** Returns whether the condition held before the limit had passed. */
  public boolean await(BooleanSupplier condition, Duration limit) throws InterruptedException {
    Waiter waiter = new Waiter(condition, new CompletableFuture<>());
    waiters.add(waiter);
    try {
      waiter.check();
      return environment.await(waiter.met, limit) || condition.getAsBoolean();
    } finally {
      waiters.remove(waiter);
    }
  }

  /** Like {@link #await}, but an interrupt ends the wait and stays set. */
  public void awaitQuietly(BooleanSupplier condition, Duration limit) {
    try {
      await(condition, limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
