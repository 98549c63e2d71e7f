package io.lifeboat.cluster.environment;

import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one task at a time, in the order in which they are due on its environment's clock. A task
 * that waits holds up the later ones. A shutdown drops the tasks that are not yet due.
 */
public abstract sealed class SerialExecutor extends AbstractExecutorService
    implements ScheduledExecutorService permits RealExecutor, SimulatedExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(SerialExecutor.class);

  final String name;
  final CompletableFuture<Void> terminated = new CompletableFuture<>();
  private final Environment environment;
  private final NavigableSet<Task<?>> tasks = new TreeSet<>();
  private long lastNumber;
  private volatile boolean isShutdown;
  private volatile @Nullable Thread runner;

  SerialExecutor(String name, Environment environment) {
    this.name = name;
    this.environment = environment;
  }

  /** A task was added that is due before all others. Called with the lock. */
  abstract void onFirstTaskChanged();

  /** Whether a paused clock keeps it from waking for a task that is due. Called with the lock. */
  boolean isWakingHeld() {
    return false;
  }

  /** No more tasks will be added. Called with the lock. */
  abstract void onShutdown();

  /** Ends the wait of the task that this other thread runs. */
  abstract void interrupt(Thread running);

  public final Environment environment() {
    return environment;
  }

  /** Whether the caller is a task of this executor. */
  public final boolean isCurrent() {
    return Thread.currentThread().equals(runner);
  }

  /** A way in that rejects a task while this many are waiting. */
  public final Executor boundedTo(int limit) {
    return task -> {
      synchronized (this) {
        if (tasks.size() >= limit) {
          throw new RejectedExecutionException(name + " has too many tasks");
        }
        execute(task);
      }
    };
  }

  /**
   * Returns a trigger that has a task run soon. Triggers that come before it has started share one
   * run, and those after a shutdown do nothing.
   */
  public final Runnable trigger(Runnable task) {
    AtomicBoolean isPlanned = new AtomicBoolean();
    Runnable run =
        () -> {
          isPlanned.set(false);
          task.run();
        };
    return () -> {
      if (isPlanned.compareAndSet(false, true)) {
        executeUnlessShutdown(run);
      }
    };
  }

  private synchronized void executeUnlessShutdown(Runnable task) {
    if (!isShutdown) {
      execute(task);
    }
  }

  /** Runs a last task after those that are due, and waits for the end. Idempotent. */
  public final boolean finishWith(Runnable last, Duration limit) {
    executeUnlessShutdown(last);
    shutdown();
    return awaitEnd(limit);
  }

  @Override
  public final void execute(Runnable task) {
    schedule(task, 0, TimeUnit.NANOSECONDS);
  }

  @Override
  public final ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return schedule(Executors.callable(task), delay, unit);
  }

  @Override
  public final <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    return add(new Task<>(task, 0, false), unit.toNanos(delay));
  }

  /** Runs that were missed, as while the machine slept, are left out. */
  @Override
  public final ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long delay, long period, TimeUnit unit) {
    return add(
        new Task<>(Executors.callable(task), unit.toNanos(period), true), unit.toNanos(delay));
  }

  @Override
  public final ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long delay, long pause, TimeUnit unit) {
    return add(
        new Task<>(Executors.callable(task), unit.toNanos(pause), false), unit.toNanos(delay));
  }

  private synchronized <V> Task<V> add(Task<V> task, long delayNanos) {
    if (isShutdown) {
      throw new RejectedExecutionException(name + " has ended");
    }
    enqueue(task, environment.nanoTime() + Math.clamp(delayNanos, 0, Long.MAX_VALUE / 2));
    return task;
  }

  private void enqueue(Task<?> task, long dueNanos) {
    task.dueNanos = dueNanos;
    task.number = ++lastNumber;
    tasks.add(task);
    if (tasks.first().equals(task) || isWakingHeld()) {
      onFirstTaskChanged();
    }
  }

  /** How long it is until the next task is due; {@link Long#MAX_VALUE} without one. */
  final synchronized long nanosUntilDue() {
    return tasks.isEmpty() ? Long.MAX_VALUE : tasks.first().dueNanos - environment.nanoTime();
  }

  /** Runs the next task on this thread, if one is due. Returns whether one was. */
  final boolean runDue() {
    Task<?> task;
    synchronized (this) {
      if (nanosUntilDue() > 0) {
        return false;
      }
      task = tasks.removeFirst();
      runner = Thread.currentThread();
    }
    task.run();
    synchronized (this) {
      runner = null;
    }
    return true;
  }

  final boolean isRunningTask() {
    return runner != null;
  }

  /** Whether it is shut down and has nothing left to do. */
  final synchronized boolean isFinished() {
    return isShutdown && tasks.isEmpty() && runner == null;
  }

  @Override
  public final synchronized void shutdown() {
    isShutdown = true;
    long now = environment.nanoTime();
    tasks.removeIf(task -> task.dueNanos - now > 0 || task.periodNanos > 0);
    onShutdown();
  }

  /** The running task is interrupted, unless it is the caller. */
  @Override
  public final synchronized List<Runnable> shutdownNow() {
    List<Runnable> dropped = List.copyOf(tasks);
    tasks.clear();
    shutdown();
    Thread running = runner;
    if (running != null && !isCurrent()) {
      interrupt(running);
    }
    return dropped;
  }

  @Override
  public final boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public final boolean isTerminated() {
    return terminated.isDone();
  }

  @Override
  public boolean awaitTermination(long limit, TimeUnit unit) throws InterruptedException {
    return environment.await(terminated, Duration.ofNanos(unit.toNanos(limit)));
  }

  /** Like {@link #awaitTermination}, but an interrupt ends the wait and stays set. */
  public final boolean awaitEnd(Duration limit) {
    try {
      return isCurrent() || awaitTermination(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return isTerminated();
    }
  }

  @Override
  public final String toString() {
    return name;
  }

  private final class Task<V> extends FutureTask<V> implements ScheduledFuture<V> {
    /** 0 for a task that runs once. */
    private final long periodNanos;

    private final boolean hasFixedRate;
    private volatile long dueNanos;
    private long number;

    Task(Callable<V> work, long periodNanos, boolean hasFixedRate) {
      super(work);
      this.periodNanos = periodNanos;
      this.hasFixedRate = hasFixedRate;
    }

    @Override
    public void run() {
      if (periodNanos == 0) {
        super.run();
      } else if (runAndReset()) {
        repeat();
      }
    }

    private void repeat() {
      synchronized (SerialExecutor.this) {
        if (!isShutdown && !isCancelled()) {
          long now = environment.nanoTime();
          long intoPeriod = hasFixedRate ? (now - dueNanos) % periodNanos : 0;
          enqueue(this, now - intoPeriod + periodNanos);
        }
      }
    }

    /** Nobody reads the result of most tasks, so an error would go unnoticed. */
    @Override
    protected void setException(Throwable error) {
      if (isShutdown || error instanceof RejectedExecutionException) {
        LOG.debug("A task of {} failed while closing", name, error);
      } else {
        LOG.error("A task of {} failed", name, error);
      }
      super.setException(error);
    }

    /** A task that runs is never interrupted. */
    @Override
    public boolean cancel(boolean mayInterrupt) {
      boolean cancelled = super.cancel(false);
      synchronized (SerialExecutor.this) {
        tasks.remove(this);
      }
      return cancelled;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(dueNanos - environment.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      Task<?> that = (Task<?>) other;
      int byTime = Long.signum(dueNanos - that.dueNanos);
      return byTime != 0 ? byTime : Long.compare(number, that.number);
    }
  }
}
