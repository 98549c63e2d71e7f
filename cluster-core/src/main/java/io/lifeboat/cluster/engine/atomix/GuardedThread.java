package io.lifeboat.cluster.engine.atomix;

import io.atomix.utils.concurrent.Scheduled;
import io.atomix.utils.concurrent.ThreadContext;
import java.time.Duration;

/**
 * The Raft thread as the engine's roles see it.
 *
 * @param beforeTask runs before each task
 */
record GuardedThread(ThreadContext thread, Runnable beforeTask, ElectionTimerTracker timer)
    implements ThreadContext {
  private Runnable guarded(Runnable task) {
    return () -> {
      beforeTask.run();
      task.run();
    };
  }

  @Override
  public void execute(Runnable task) {
    thread.execute(guarded(task));
  }

  @Override
  public Scheduled schedule(Duration delay, Runnable task) {
    if (!timer.tryStart(task.getClass(), delay.toMillis())) {
      return thread.schedule(delay, guarded(task));
    }
    Runnable reported =
        () -> {
          timer.onRanOut();
          task.run();
        };
    Scheduled scheduled = thread.schedule(delay, guarded(reported));
    return () -> {
      scheduled.cancel();
      timer.onCancelled();
    };
  }

  @Override
  public Scheduled schedule(Duration delay, Duration interval, Runnable task) {
    return thread.schedule(delay, interval, guarded(task));
  }

  @Override
  public boolean isCurrentContext() {
    return thread.isCurrentContext();
  }

  @Override
  public void checkThread() {
    thread.checkThread();
  }

  @Override
  public boolean isBlocked() {
    return thread.isBlocked();
  }

  @Override
  public void block() {
    thread.block();
  }

  @Override
  public void unblock() {
    thread.unblock();
  }

  @Override
  public void close() {
    thread.close();
  }
}
