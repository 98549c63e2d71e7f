package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;

/**
 * Decides how often to draw. During events or user input, messages move and figures update ten
 * times a second. When idle, figures update twice a second and messages move only while the pointer
 * is over the ring.
 */
final class FrameRatePolicy {
  private static final long SECOND = 1_000_000_000L;

  /** Long enough for an election, its first entry and the remaining animation. */
  private static final long EVENT_NANOS = 8 * SECOND;

  private static final long LOOK_NANOS = 15 * SECOND;
  private static final long USE_NANOS = SECOND;
  private static final long BUSY_PERIOD = SECOND / 10;
  private static final long CALM_PERIOD = SECOND / 2;

  /** Half the time that a blinking alarm is lit, so that it blinks evenly. */
  private static final long ALARM_PERIOD = 3 * SECOND / 10;

  private long eventfulUntil = Long.MIN_VALUE;
  private long lookedAtUntil = Long.MIN_VALUE;
  private long usedUntil = Long.MIN_VALUE;
  private long drawnAt = Long.MIN_VALUE;
  private long eventsSeen = -1;
  private boolean alarmed;
  private boolean skipsCostly;

  /** Until the first node has started, no figure changes, and the nodes need the processor. */
  private boolean awaitingNodes;

  /** Records the displayed state. */
  void recordState(ConsoleState state, long now) {
    long events = state.droppedEventCount() + state.events().size();
    boolean leaderless = !state.service().leaderReady() && !state.nodes().isEmpty();
    boolean over = state.phase() == ConsoleState.Phase.STOPPED;
    if (events != eventsSeen || (leaderless && !over && !state.clock().isPaused())) {
      eventsSeen = events;
      eventfulUntil = now + EVENT_NANOS;
    }
    awaitingNodes =
        state.phase() == ConsoleState.Phase.STARTING
            && state.nodes().stream().noneMatch(ObservedNode::canParticipate);
    alarmed = state.visibleAlarms().unacknowledgedCount() > 0;
  }

  /** Records that a key or the mouse was used somewhere in the window. */
  void recordInput(long now) {
    usedUntil = now + USE_NANOS;
  }

  /** Records that the pointer moved over the ring. */
  void recordRingHover(long now) {
    lookedAtUntil = now + LOOK_NANOS;
  }

  /** Whether a key or the mouse was used a moment ago. */
  boolean hasRecentInput(long now) {
    return now < usedUntil;
  }

  /** Whether something happened a moment ago. */
  boolean hasRecentEvent(long now) {
    return now < eventfulUntil;
  }

  /** Whether messages are animated. */
  boolean shouldAnimateMessages(long now) {
    return hasRecentEvent(now) || now < lookedAtUntil;
  }

  /** Whether figures and lists are due to be drawn. If so, marks them as drawn. */
  boolean isDue(long now) {
    boolean busy = (hasRecentEvent(now) && !awaitingNodes) || hasRecentInput(now);
    long period = busy ? BUSY_PERIOD : alarmed ? ALARM_PERIOD : CALM_PERIOD;
    // Frames jitter, so use the one nearest to the due time.
    if (drawnAt != Long.MIN_VALUE && now - drawnAt < period - BUSY_PERIOD / 4) {
      return false;
    }
    drawnAt = now;
    skipsCostly = period == CALM_PERIOD && !skipsCostly;
    return true;
  }

  /** Whether costly panels omit the drawing that is due. When idle, they omit every second one. */
  boolean shouldSkipCostlyPanels() {
    return skipsCostly;
  }

  /** Records that everything is drawn out of turn. */
  void recordFullRedraw() {
    skipsCostly = false;
  }
}
