package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The election timers, and how they decided the last election.
 *
 * @param areReported false with an external engine and in older recordings
 * @param race each node's first timer that ran out since a majority heard a leader, in that order
 * @param outcome null if the latest leader was elected without a timer, as in a handover
 * @param wonTerm the term of the latest leader
 */
public record TimersState(
    boolean areReported,
    NodeMap<Timer> byNode,
    List<Timer> race,
    @Nullable Outcome outcome,
    long wonTerm) {
  public static final TimersState NONE =
      new TimersState(false, NodeMap.empty(), List.of(), null, 0);

  /** A timer with the timeout that its node drew, and its end on the fact clock. */
  public record Timer(NodeId node, long timeoutMs, long dueMicros, boolean ranOut) {
    /** After three of the longest timeouts, it no longer matters whose timer was the first. */
    public boolean isLongPast(long nowMicros, int electionTimeoutMs) {
      return nowMicros - dueMicros > 6_000L * electionTimeoutMs;
    }

    public long leftMs(long nowMicros) {
      return Math.clamp((dueMicros - nowMicros) / 1_000, 0, timeoutMs);
    }
  }

  /** Why a leader won, when, and against which timers. */
  public record Outcome(Text reason, long atMicros, List<Timer> race) {}

  public TimersState with(NodeMap<Timer> reported, List<Timer> nextRace) {
    return new TimersState(true, reported, nextRace, outcome, wonTerm);
  }

  public TimersState without(NodeId node) {
    return new TimersState(areReported, byNode.without(node), race, outcome, wonTerm);
  }
}
