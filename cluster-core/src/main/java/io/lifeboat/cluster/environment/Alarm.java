package io.lifeboat.cluster.environment;

/** Runs an action once, at the earliest of the times that were set since its last run. */
final class Alarm {
  private final EventLoop loop;
  private final Runnable action;
  private long atNanos = Long.MAX_VALUE;

  Alarm(EventLoop loop, Runnable action) {
    this.loop = loop;
    this.action = action;
  }

  synchronized void setNoLaterThan(long nanos) {
    if (nanos < atNanos) {
      atNanos = nanos;
      loop.post(nanos, () -> ring(nanos));
    }
  }

  private void ring(long nanos) {
    synchronized (this) {
      if (nanos != atNanos) {
        return;
      }
      atNanos = Long.MAX_VALUE;
    }
    action.run();
  }
}
