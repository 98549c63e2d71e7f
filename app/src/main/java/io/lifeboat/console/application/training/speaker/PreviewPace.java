package io.lifeboat.console.application.training.speaker;

import org.jspecify.annotations.Nullable;

/**
 * Decides when the speaker gets a new picture of the stage. Each one makes JavaFX paint the whole
 * stage again, which costs several times as much as a second of a picture at rest.
 */
public final class PreviewPace {
  private static final long MS = 1_000_000;

  /** The stage needs this long to draw a change. */
  private static final long DRAWING_NANOS = 150 * MS;

  private static final long SHORTEST_NANOS = 500 * MS;
  private static final long MOVING_NANOS = 1_000 * MS;
  private static final long RESTING_NANOS = 5_000 * MS;

  private @Nullable Long takenNanos;
  private @Nullable Long changedNanos;
  private boolean needsSecondLook;

  /** Notes a key, a click, a new part or an event in the cluster. */
  public void recordChange(long now) {
    if (changedNanos == null) {
      changedNanos = now;
    }
  }

  /** Whether a picture is due. If so, marks it as taken. */
  public boolean isDue(long now, boolean isMoving) {
    boolean hasChanged = changedNanos != null && now - changedNanos >= DRAWING_NANOS;
    long period = isMoving || needsSecondLook ? MOVING_NANOS : RESTING_NANOS;
    if (takenNanos != null && now - takenNanos < (hasChanged ? SHORTEST_NANOS : period)) {
      return false;
    }
    takenNanos = now;
    // The effect of a command reaches the stage a little after the command.
    needsSecondLook = hasChanged;
    changedNanos = hasChanged ? null : changedNanos;
    return true;
  }
}
