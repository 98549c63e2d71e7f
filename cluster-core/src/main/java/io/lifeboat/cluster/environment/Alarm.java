package io.lifeboat.cluster.environment;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs an action once, at the earliest of the times that were set since its last run. */
final class Alarm {
  private final EventLoop loop;
  private final Runnable action;
  private long atNanos = Long.MAX_VALUE;
  private EventLoop.@Nullable Event timer;

  Alarm(EventLoop loop, Runnable action) {
    this.loop = loop;
    this.action = action;
  }

  /** During a pause, work must not wait behind a timer, and no step may stop at a replaced one. */
  synchronized void setNoLaterThan(long nanos, boolean isTimer) {
    boolean mayBeStuck = timer != null && loop.isPaused();
    if (nanos < atNanos || (mayBeStuck && !isTimer)) {
      if (mayBeStuck) {
        loop.cancelTimer(Objects.requireNonNull(timer));
      }
      atNanos = nanos;
      EventLoop.Event event = loop.post(nanos, isTimer, () -> ring(nanos));
      timer = isTimer ? event : null;
    }
  }

  private void ring(long nanos) {
    synchronized (this) {
      if (nanos != atNanos) {
        return;
      }
      atNanos = Long.MAX_VALUE;
      timer = null;
    }
    action.run();
  }
}
