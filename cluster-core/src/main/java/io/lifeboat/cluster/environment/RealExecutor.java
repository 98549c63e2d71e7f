package io.lifeboat.cluster.environment;

import com.google.common.math.LongMath;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A serial executor with a thread of its own, which starts with the first task. */
final class RealExecutor extends SerialExecutor {
  private final RealEnvironment real;
  private volatile @Nullable Waiter worker;

  RealExecutor(String name, RealEnvironment environment) {
    super(name, environment);
    this.real = environment;
  }

  @Override
  void onFirstTaskChanged() {
    if (worker == null) {
      worker = real.startThread(name, this::runTasks, () -> {});
    } else if (!isRunningTask()) {
      worker.wake();
    }
  }

  private void runTasks(Waiter self) {
    while (!isFinished()) {
      Thread.interrupted(); // an interrupt is meant for one task
      if (!runDue()) {
        self.park(() -> LongMath.saturatedAdd(real.nanoTime(), isShutdown() ? 0 : nanosUntilDue()));
      }
    }
    terminated.complete(null);
  }

  @Override
  void onShutdown() {
    if (worker == null) {
      terminated.complete(null);
    } else {
      worker.wake();
    }
  }

  @Override
  void interrupt(Thread running) {
    running.interrupt();
  }

  @Override
  public boolean awaitTermination(long limit, TimeUnit unit) throws InterruptedException {
    Waiter started = worker;
    return started == null
        ? super.awaitTermination(limit, unit)
        : started.thread.join(Duration.ofNanos(unit.toNanos(limit)));
  }
}
