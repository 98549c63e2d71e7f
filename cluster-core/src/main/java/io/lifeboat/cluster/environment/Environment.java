package io.lifeboat.cluster.environment;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Everything outside a cluster's code that decides how a run goes. Each cluster has its own, and
 * runs the same code in the real one and in the simulated one (decision 40). Thread-safe.
 */
public abstract sealed class Environment implements InstantSource, AutoCloseable
    permits RealEnvironment, SimulatedEnvironment {
  /** The limit of a wait that has none. */
  public static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE / 2);

  static final ScopedValue<Environment> CURRENT = ScopedValue.newInstance();

  private @Nullable SerialExecutor timeouts;

  /** The machine's clock, threads and TCP. */
  public static Environment real() {
    return new RealEnvironment(false);
  }

  /**
   * Threads and TCP with a separate clock, which has a {@link #control}. Time in which the
   * operating system does not let a thread run does not count on it.
   */
  public static Environment pausable() {
    return new RealEnvironment(true);
  }

  /** Time passes only while a caller waits in {@link #await}, and the seed decides everything. */
  public static Environment simulated(long seed) {
    return new SimulatedEnvironment(seed);
  }

  /** The real environment of everything that belongs to no cluster. It is never closed. */
  public static Environment system() {
    return RealEnvironment.SYSTEM;
  }

  /**
   * The environment that runs this thread, or else the {@link #system}. This is for code that is
   * also used without a cluster, and for Atomix, which cannot be handed one.
   */
  public static Environment current() {
    return CURRENT.orElse(system());
  }

  /** A clock that never jumps, with any origin. */
  public abstract long nanoTime();

  /** The time for files that outlast the run. Unlike {@link #instant}, it goes on in a pause. */
  public abstract Instant timeOfDay();

  /** Empty if the clock is the machine's. */
  public abstract Optional<ClockControl> control();

  public abstract SerialExecutor newExecutor(String name);

  /** Runs each task on a thread of its own. */
  public abstract Executor slowWork(String name);

  /** Accounts for work that takes about this long on a real machine, where this does nothing. */
  public abstract void spend(Duration modelled);

  /** Waits for a stage. Returns whether it has completed, however it did. */
  public abstract boolean await(CompletionStage<?> stage, Duration limit)
      throws InterruptedException;

  /** A random number that is no secret. In real time, it differs from run to run. */
  public abstract long nextSeed();

  /** A source of keys. Only the simulated one follows from the seed, so its keys must not last. */
  public abstract SecureRandom newKeySource();

  /**
   * Opens a port.
   *
   * @param number 0 for any free one
   */
  public abstract Port listen(String host, int number) throws IOException;

  public abstract Resources resources();

  public final void sleep(Duration time) throws InterruptedException {
    await(new CompletableFuture<>(), time);
  }

  /** Like {@link #await}, but an interrupt ends the wait and stays set. */
  public final boolean awaitQuietly(CompletionStage<?> stage, Duration limit) {
    try {
      return await(stage, limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Like {@link CompletableFuture#get()}, which would keep simulated time from passing. */
  public final <T extends @Nullable Object> T get(CompletionStage<T> stage)
      throws InterruptedException, ExecutionException {
    CompletableFuture<T> future = stage.toCompletableFuture();
    await(future, FOREVER);
    return future.get();
  }

  /** Like {@link CompletableFuture#join}, which would keep simulated time from passing. */
  public final <T extends @Nullable Object> T join(CompletionStage<T> stage) {
    CompletableFuture<T> future = stage.toCompletableFuture();
    boolean wasInterrupted = false;
    while (!future.isDone()) {
      awaitQuietly(future, FOREVER);
      wasInterrupted |= Thread.interrupted();
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    return future.join();
  }

  /** Like {@link CompletableFuture#orTimeout}, on this clock. */
  public final <T extends @Nullable Object> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, Duration limit) {
    unlessDone(future, limit, () -> future.completeExceptionally(new TimeoutException()));
    return future;
  }

  /** Like {@link CompletableFuture#completeOnTimeout}, on this clock. */
  public final <T extends @Nullable Object> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, @Nullable T value, Duration limit) {
    unlessDone(future, limit, () -> future.complete(value));
    return future;
  }

  private void unlessDone(CompletableFuture<?> future, Duration limit, Runnable end) {
    if (future.isDone()) {
      return;
    }
    try {
      Future<?> timer = timeouts().schedule(end, limit.toNanos(), TimeUnit.NANOSECONDS);
      future.whenComplete((_, _) -> timer.cancel(false));
    } catch (RejectedExecutionException closed) {
      end.run();
    }
  }

  private synchronized SerialExecutor timeouts() {
    if (timeouts == null) {
      timeouts = newExecutor("timeouts");
    }
    return timeouts;
  }

  /** Lets all time limits run out at once, because no answer can come any longer. */
  @Override
  public void close() {
    timeouts().shutdownNow().forEach(Runnable::run);
  }
}
