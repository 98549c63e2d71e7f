package io.lifeboat.cluster.engine.atomix;

import io.atomix.utils.concurrent.AbstractThreadContext;
import io.atomix.utils.concurrent.Scheduled;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread of Atomix in the environment of the thread that opens the node. After the build has run
 * {@code RedirectAtomix}, Atomix creates this in place of its {@code SingleThreadContext}.
 */
public final class ExecutorContext extends AbstractThreadContext {
  private static final Logger LOG = LoggerFactory.getLogger(ExecutorContext.class);

  private final SerialExecutor executor;

  /** Takes only the name from the factory. */
  public ExecutorContext(ThreadFactory factory) {
    this(factory.newThread(() -> {}).getName());
  }

  ExecutorContext(String name) {
    this.executor = Environment.current().newExecutor(name);
  }

  @Override
  public void execute(Runnable task) {
    schedule(Duration.ZERO, task);
  }

  @Override
  public Scheduled schedule(Duration delay, Runnable task) {
    return unlessClosed(() -> executor.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS));
  }

  /** Runs that were missed are left out: after eight hours of sleep, 288,000 heartbeats. */
  @Override
  public Scheduled schedule(Duration delay, Duration period, Runnable task) {
    return unlessClosed(() ->
        executor.scheduleAtFixedRate(
            task, delay.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS));
  }

  private static Scheduled unlessClosed(Supplier<Future<?>> schedule) {
    try {
      Future<?> scheduled = schedule.get();
      return () -> scheduled.cancel(false);
    } catch (RejectedExecutionException e) {
      LOG.trace("A task came after the end of its node", e);
      return () -> {};
    }
  }

  @Override
  public boolean isCurrentContext() {
    return executor.isCurrent();
  }

  @Override
  public void checkThread() {
    if (!isCurrentContext()) {
      throw new IllegalStateException("not on the node's thread");
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
