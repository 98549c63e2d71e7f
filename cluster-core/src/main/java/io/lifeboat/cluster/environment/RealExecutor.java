package io.lifeboat.cluster.environment;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A serial executor with a thread of its own, which starts with the first task. */
final class RealExecutor extends SerialExecutor {
  private final RealEnvironment real;
  private volatile @Nullable Thread thread;

  RealExecutor(String name, RealEnvironment environment) {
    super(name, environment);
    this.real = environment;
  }

  @Override
  void onFirstTaskChanged() {
    if (thread == null) {
      thread = real.startThread(name, this::runTasks);
    } else if (!isRunningTask()) {
      LockSupport.unpark(thread);
    }
  }

  private void runTasks() {
    while (!isFinished()) {
      Thread.interrupted(); // an interrupt is meant for one task
      if (!runDue()) {
        real.park(() -> isShutdown() ? 0 : nanosUntilDue());
      }
    }
    terminated.complete(null);
  }

  @Override
  void onShutdown() {
    if (thread == null) {
      terminated.complete(null);
    } else {
      LockSupport.unpark(thread);
    }
  }

  @Override
  void interrupt(Thread running) {
    running.interrupt();
  }

  @Override
  public boolean awaitTermination(long limit, TimeUnit unit) throws InterruptedException {
    Thread started = thread;
    return started == null
        ? super.awaitTermination(limit, unit)
        : started.join(Duration.ofNanos(unit.toNanos(limit)));
  }
}
