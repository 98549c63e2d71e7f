package io.lifeboat.cluster.environment;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Controls the clock of real threads and sockets. */
record RealClockControl(Workers workers, OpenConnections connections) implements ClockControl {
  private static final long POLL_NANOS = 20_000;

  /** Slow work, such as a large backup, goes on beside the steps. */
  private static final long REST_LIMIT_NANOS = 2_000_000_000;

  @Override
  public void setPaused(boolean paused) {
    workers.clock.setPaused(paused);
    workers.wakeUpTo(Waiter.NEVER);
  }

  @Override
  public void setSpeed(int percent) {
    workers.clock.setSpeed(percent);
    workers.wakeUpTo(Waiter.NEVER);
  }

  @Override
  public SerialExecutor newExecutor(String name) {
    return Environment.system().newExecutor(name);
  }

  @Override
  public void awaitRest() throws InterruptedException {
    long start = System.nanoTime();
    while (!workers.areIdleWhile(connections::areQuiet)
        && System.nanoTime() - start < REST_LIMIT_NANOS) {
      LockSupport.parkNanos(POLL_NANOS);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  @Override
  public void advance(Duration most) {
    workers.clock.advance(most.toNanos());
    workers.wakeUpTo(workers.clock.nanoTime());
  }

  @Override
  public Duration waited() {
    return Duration.ofNanos(workers.clock.waitedNanos());
  }
}
