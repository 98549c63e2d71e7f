package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LeaderContact;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.TimersState.Timer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The arc of a node's election timer.
 *
 * @param isDue whether it ran out or, as an estimate, may run out at any moment
 * @param leftMs null for an estimate
 */
record TimerArc(NodeId node, long degrees, boolean isDue, @Nullable Long leftMs) {
  /** Heartbeats and reports alone make up less than this part of an election timeout. */
  private static final double SILENCE = 0.65;

  private static final int REPORT_MS = 250;

  static Optional<TimerArc> of(ObservedNode node, ConsoleState state) {
    if (!state.elections().timers().areReported()) {
      return estimated(node, state);
    }
    Timer timer = state.elections().timers().byNode().get(node.node());
    LeaderContact heard = state.elections().heard().get(node.node());
    // A node that reports no next timer has found a leader, or has fallen silent.
    if (timer == null
        || !node.canParticipate()
        || (heard != null && heard.heardAtMicros() > timer.dueMicros())
        || state.nowMicros() - timer.dueMicros() > 2_000L * state.electionTimeoutMs()) {
      return Optional.empty();
    }
    long left = timer.leftMs(state.nowMicros());
    return Optional.of(
        new TimerArc(node.node(), 360 - 360 * left / timer.timeoutMs(), timer.ranOut(), left));
  }

  private static Optional<TimerArc> estimated(ObservedNode node, ConsoleState state) {
    // With a long timeout, two missed heartbeats are a silence long before it runs out.
    double silence =
        Math.min(SILENCE, (2.0 * state.heartbeatMs() + REPORT_MS) / state.electionTimeoutMs());
    return TimerEstimate.timeouts(node, state)
        .filter(timeouts -> timeouts >= silence)
        .map(t -> new TimerArc(node.node(), Math.round(180 * t), t >= 1, null));
  }
}
