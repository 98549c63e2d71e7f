package io.lifeboat.cluster.environment;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Longs;
import java.net.BindException;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/** An environment on one {@link EventLoop}, with messages in memory. Files are real. */
final class SimulatedEnvironment extends Environment {
  private static final Instant ORIGIN = Instant.parse("2026-01-01T00:00:00Z");
  private static final long MIN_SLOW_WORK_NANOS = 1_000_000;
  private static final long MAX_SLOW_WORK_NANOS = 5_000_000;

  private final EventLoop loop = new EventLoop(this);
  private final Resources resources = new SimulatedResources();
  private final Multiset<String> streams = ConcurrentHashMultiset.create();
  private final Map<Integer, SimulatedPort> ports = new ConcurrentHashMap<>();
  private final AtomicInteger lastPort = new AtomicInteger(20_000);
  private final long seed;

  SimulatedEnvironment(long seed) {
    this.seed = new SplittableRandom(seed).nextLong();
  }

  /** Each user has its own random numbers, so that one more observer changes nothing else. */
  RandomGenerator newRandom(String user) {
    return new SplittableRandom(seed ^ ((long) user.hashCode() << 32) ^ streams.add(user, 1));
  }

  @Override
  public long nanoTime() {
    return loop.nowNanos();
  }

  @Override
  public Instant instant() {
    return ORIGIN.plusNanos(nanoTime());
  }

  @Override
  public Instant timeOfDay() {
    return instant();
  }

  @Override
  public Optional<ClockControl> control() {
    return Optional.of(loop);
  }

  @Override
  public SerialExecutor newExecutor(String name) {
    return new SimulatedExecutor(name, this, loop, newRandom(name));
  }

  @Override
  public Executor slowWork(String name) {
    return task ->
        loop.post(
            nanoTime() + newRandom(name).nextLong(MIN_SLOW_WORK_NANOS, MAX_SLOW_WORK_NANOS), task);
  }

  @Override
  public void spend(Duration modelled) {
    awaitQuietly(new CompletableFuture<>(), modelled);
  }

  @Override
  public boolean await(CompletionStage<?> stage, Duration limit) throws InterruptedException {
    CompletableFuture<?> future = stage.toCompletableFuture();
    if (!future.isDone() && limit.isPositive()) {
      loop.await(future, limit.toNanos());
    }
    return future.isDone();
  }

  @Override
  public long nextSeed() {
    return newRandom("seed").nextLong();
  }

  @Override
  public SecureRandom newKeySource() {
    try {
      SecureRandom keys = SecureRandom.getInstance("SHA1PRNG");
      keys.setSeed(Longs.toByteArray(newRandom("keys").nextLong()));
      return keys;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA1PRNG", e);
    }
  }

  @Override
  public Port listen(String host, int number) throws BindException {
    SimulatedPort port =
        new SimulatedPort(number == 0 ? lastPort.incrementAndGet() : number, this, loop, ports);
    if (ports.putIfAbsent(port.number(), port) != null) {
      throw new BindException("Address already in use");
    }
    return port;
  }

  @Override
  public Resources resources() {
    return resources;
  }

  @Override
  public void close() {
    super.close();
    loop.close();
  }
}
