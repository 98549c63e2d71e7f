package io.lifeboat.cluster.environment;

import com.google.common.math.LongMath;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The machine's clock, threads and TCP. */
final class RealEnvironment extends Environment {
  static final RealEnvironment SYSTEM = new RealEnvironment(false);

  final OpenConnections connections = new OpenConnections();

  private final Resources resources = new RealResources();
  private final Workers workers;
  private final boolean ownsClock;

  /** The time of day at the clock's zero. */
  private final Instant origin;

  RealEnvironment(boolean ownsClock) {
    this.ownsClock = ownsClock;
    this.workers = new Workers(ownsClock);
    this.origin = Instant.now().minusNanos(workers.clock.nanoTime());
  }

  @Override
  public Optional<ClockControl> control() {
    return ownsClock ? Optional.of(new RealClockControl(workers, connections)) : Optional.empty();
  }

  @Override
  public long nanoTime() {
    return workers.clock.nanoTime();
  }

  @Override
  public Instant instant() {
    return ownsClock ? origin.plusNanos(nanoTime()) : timeOfDay();
  }

  @Override
  public Instant timeOfDay() {
    return Instant.now();
  }

  @Override
  public SerialExecutor newExecutor(String name) {
    return new RealExecutor(name, this);
  }

  @Override
  public Executor slowWork(String name) {
    return task -> startThread(name, _ -> task.run(), () -> {});
  }

  /** See {@link Workers#start}. */
  Waiter startThread(String name, Consumer<Waiter> work, Runnable endWait) {
    return workers.start(
        name, waiter -> ScopedValue.where(CURRENT, this).run(() -> work.accept(waiter)), endWait);
  }

  @Override
  public void spend(Duration modelled) {}

  @Override
  public boolean await(CompletionStage<?> stage, Duration limit) throws InterruptedException {
    AtomicBoolean isDone = new AtomicBoolean();
    long deadline = LongMath.saturatedAdd(nanoTime(), limit.toNanos());
    Waiter waiter = workers.enter();
    try {
      stage.whenComplete((_, _) -> {
        isDone.set(true);
        waiter.wake();
      });
      while (!isDone.get() && nanoTime() < deadline) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        waiter.park(() -> isDone.get() ? nanoTime() : deadline);
      }
    } finally {
      workers.leave(waiter);
    }
    return isDone.get();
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
