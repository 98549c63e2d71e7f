package io.lifeboat.console.ui.stage;

import java.util.concurrent.TimeUnit;

/**
 * Tells a speaker's click from a bounce, a double click and a held key, which would skip a part.
 */
final class ClickGuard {
  /** The usual limit of a double click. A part that goes sooner has not been seen. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** A held key repeats sooner than this. After that, its release went to another window. */
  private static final long REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

  private long pausedUntilNanos;
  private long heldUntilNanos;
  private int part;

  ClickGuard(long nowNanos) {
    pausedUntilNanos = nowNanos;
    heldUntilNanos = nowNanos;
  }

  /** Takes a press of the forward key, and returns whether it counts. */
  boolean press(long nowNanos) {
    boolean counts = nowNanos - pausedUntilNanos >= 0 && nowNanos - heldUntilNanos >= 0;
    heldUntilNanos = nowNanos + REPEAT_NANOS;
    if (counts) {
      pausedUntilNanos = nowNanos + PAUSE_NANOS;
    }
    return counts;
  }

  void release(long nowNanos) {
    heldUntilNanos = nowNanos;
  }

  /**
   * Takes the part on the stage, or 0 for none. A part may appear long after its click, just as the
   * speaker clicks again.
   */
  void show(int shown, long nowNanos) {
    if (shown != part && shown > 0) {
      pausedUntilNanos = nowNanos + PAUSE_NANOS;
    }
    part = shown;
  }
}
