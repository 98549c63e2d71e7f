package io.lifeboat.cluster.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Decides whether the cluster is idle: it has a leader, and for two seconds there was no command
 * and no change of leadership. Regular work is then done less often, because waking a thread costs
 * more than the work itself. Confined to the conductor's thread.
 */
final class IdleMode {
  static final long AFTER_MICROS = 2_000_000;

  /** Throttled tasks run twice a second. Their calls jitter, so this is a little less. */
  private static final long THROTTLED_MICROS = 475_000;

  private final LongSupplier nowMicros;
  private final BooleanSupplier hasLeader;
  private final BooleanSupplier isAllWell;
  private final List<Runnable> listeners = new ArrayList<>();
  private long wokenMicros;
  private boolean idle;

  /**
   * @param isAllWell whether no fault is active and the service is normal
   */
  IdleMode(LongSupplier nowMicros, BooleanSupplier hasLeader, BooleanSupplier isAllWell) {
    this.isAllWell = isAllWell;
    this.nowMicros = nowMicros;
    this.hasLeader = hasLeader;
  }

  /** Adds a listener that runs when the cluster becomes idle or wakes. */
  void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /**
   * Wraps a regular task, so that it runs only twice a second while the cluster is idle and all is
   * well. It also runs when the cluster wakes, so that it knows the state from just before the
   * event.
   */
  Runnable throttled(Runnable task) {
    ThrottledTask throttled = new ThrottledTask(task);
    onChange(throttled);
    return throttled;
  }

  /**
   * Wraps a regular task, so that it runs only while others are {@linkplain #throttled throttled}.
   */
  Runnable whileThrottled(Runnable task) {
    return () -> {
      if (isThrottling()) {
        task.run();
      }
    };
  }

  private boolean isThrottling() {
    return idle && isAllWell.getAsBoolean();
  }

  private final class ThrottledTask implements Runnable {
    private final Runnable task;
    private long ranMicros;

    ThrottledTask(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      long now = nowMicros.getAsLong();
      if (!isThrottling() || now - ranMicros >= THROTTLED_MICROS) {
        ranMicros = now;
        task.run();
      }
    }
  }

  boolean isIdle() {
    return idle;
  }

  /** Ends the idle mode. Call it before the event has any effect, so that all of it is measured. */
  void wake() {
    wokenMicros = nowMicros.getAsLong();
    setIdle(false);
  }

  /** Starts the idle mode when it is due. Call it regularly. */
  void check() {
    if (!hasLeader.getAsBoolean()) {
      wake();
    } else if (nowMicros.getAsLong() - wokenMicros >= AFTER_MICROS) {
      setIdle(true);
    }
  }

  private void setIdle(boolean next) {
    if (next != idle) {
      idle = next;
      listeners.forEach(Runnable::run);
    }
  }
}
