package io.lifeboat.cluster.environment;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The machine's clock, threads and TCP. */
public final class RealEnvironment extends Environment {
  private static final long PAUSE_POLL_NANOS = 10_000_000;

  static final RealEnvironment SYSTEM = new RealEnvironment();

  private final Resources resources = new RealResources();

  private final PausableClock clock = new PausableClock();
  private final Workers workers = new Workers();

  RealEnvironment() {}

  /**
   * Stops the clock, or lets it go on. Meanwhile no timer runs out and no message is delivered, but
   * tasks that are due still run.
   */
  public void setPaused(boolean paused) {
    clock.setPaused(paused);
    workers.unparkAll();
  }

  /** Whether every thread waits for a timer, for another thread, or for the end of a pause. */
  public boolean isIdle() {
    return workers.areIdle();
  }

  @Override
  public long nanoTime() {
    return clock.nanoTime();
  }

  @Override
  public Instant instant() {
    return clock.instant();
  }

  @Override
  public SerialExecutor newExecutor(String name) {
    return new RealExecutor(name, this);
  }

  @Override
  public Executor slowWork(String name) {
    return task -> startThread(name, task);
  }

  Thread startThread(String name, Runnable work) {
    return workers.start(name, () -> ScopedValue.where(CURRENT, this).run(work));
  }

  /** Parks a thread of this environment for at most this long on its clock. */
  void park(LongSupplier nanos) {
    long left = nanos.getAsLong();
    if (left > 0) {
      workers.rest(
          () -> nanos.getAsLong() > 0,
          () -> LockSupport.parkNanos(this, clock.isPaused() ? Long.MAX_VALUE : left));
    }
  }

  /** Lets a port wait for its sockets, and then holds it during a pause, unless it is closed. */
  void awaitDelivery(Workers.Wait<IOException> select, BooleanSupplier isClosed)
      throws IOException {
    workers.rest(clock::isPaused, select);
    BooleanSupplier isHeld = () -> clock.isPaused() && !isClosed.getAsBoolean();
    while (isHeld.getAsBoolean()) {
      workers.rest(isHeld, () -> LockSupport.park(this));
    }
  }

  @Override
  public void spend(Duration modelled) {}

  @Override
  public boolean await(CompletionStage<?> stage, Duration limit) throws InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    stage.whenComplete((_, _) -> done.countDown());
    long deadline = nanoTime() + limit.toNanos();
    BooleanSupplier isOpen = () -> done.getCount() > 0 && deadline - nanoTime() > 0;
    while (isOpen.getAsBoolean()) {
      long nanos = clock.isPaused() ? PAUSE_POLL_NANOS : deadline - nanoTime();
      workers.rest(isOpen, () -> done.await(nanos, TimeUnit.NANOSECONDS));
    }
    return done.getCount() == 0;
  }

  @Override
  public long nextSeed() {
    return ThreadLocalRandom.current().nextLong();
  }

  @Override
  public SecureRandom newKeySource() {
    return new SecureRandom();
  }

  @Override
  public Port listen(String host, int number) throws IOException {
    return RealPort.open(this, host, number);
  }

  @Override
  public Resources resources() {
    return resources;
  }
}
