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

/** The machine's clock, threads and TCP. */
final class RealEnvironment extends Environment {
  static final RealEnvironment SYSTEM = new RealEnvironment();

  private final Resources resources = new RealResources();

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Instant instant() {
    return Instant.now();
  }

  @Override
  public long millis() {
    return System.currentTimeMillis();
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
    return Thread.ofPlatform()
        .name(name)
        .daemon()
        .start(() -> ScopedValue.where(CURRENT, this).run(work));
  }

  @Override
  public void spend(Duration modelled) {}

  @Override
  public boolean await(CompletionStage<?> stage, Duration limit) throws InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    stage.whenComplete((_, _) -> done.countDown());
    return done.getCount() == 0 || done.await(limit.toNanos(), TimeUnit.NANOSECONDS);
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
