package io.lifeboat.cluster.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Decides whether the cluster is at rest: it has a leader, and for two seconds there was no command
 * and no change of leadership. Regular work is then done less often, because waking a thread costs
 * more than the work itself. Confined to the conductor's thread.
 */
final class Rest {
  static final long AFTER_MICROS = 2_000_000;

  /** Slowed tasks run twice a second. Their calls jitter, so this is a little less. */
  private static final long SLOW_MICROS = 475_000;

  private final LongSupplier micros;
  private final BooleanSupplier hasLeader;
  private final BooleanSupplier isAllWell;
  private final List<Runnable> listeners = new ArrayList<>();
  private long disturbedMicros;
  private boolean resting;

  /**
   * @param isAllWell whether no fault is active and the service is normal
   */
  Rest(LongSupplier micros, BooleanSupplier hasLeader, BooleanSupplier isAllWell) {
    this.isAllWell = isAllWell;
    this.micros = micros;
    this.hasLeader = hasLeader;
  }

  /** Adds a listener that runs when a rest begins or ends. */
  void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /**
   * Wraps a regular task, so that it runs only twice a second while the cluster rests and all is
   * well. It also runs when the rest ends, so that it knows the state from just before the event.
   */
  Runnable slowing(Runnable task) {
    Slowed slowed = new Slowed(task);
    onChange(slowed);
    return slowed;
  }

  /** Wraps a regular task, so that it runs only while others are {@linkplain #slowing slowed}. */
  Runnable whileSlow(Runnable task) {
    return () -> {
      if (isSlow()) {
        task.run();
      }
    };
  }

  private boolean isSlow() {
    return resting && isAllWell.getAsBoolean();
  }

  private final class Slowed implements Runnable {
    private final Runnable task;
    private long ranMicros;

    Slowed(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      long now = micros.getAsLong();
      if (!isSlow() || now - ranMicros >= SLOW_MICROS) {
        ranMicros = now;
        task.run();
      }
    }
  }

  boolean isResting() {
    return resting;
  }

  /** Ends the rest. Call it before the event has any effect, so that all of it is measured. */
  void disturb() {
    disturbedMicros = micros.getAsLong();
    set(false);
  }

  /** Begins the rest when it is due. Call it regularly. */
  void check() {
    if (!hasLeader.getAsBoolean()) {
      disturb();
    } else if (micros.getAsLong() - disturbedMicros >= AFTER_MICROS) {
      set(true);
    }
  }

  private void set(boolean next) {
    if (next != resting) {
      resting = next;
      listeners.forEach(Runnable::run);
    }
  }
}
