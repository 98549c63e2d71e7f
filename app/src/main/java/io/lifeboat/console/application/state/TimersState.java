package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The election timers, and how they decided the last election.
 *
 * @param areReported false on etcd and in older recordings, where they can only be estimated
 * @param race each node's first timer that ran out since a majority heard a leader, in that order
 * @param outcome null if the latest leader was elected without a timer, as in a handover
 */
public record TimersState(
    boolean areReported, NodeMap<Timer> byNode, List<Timer> race, @Nullable Outcome outcome) {
  public static final TimersState NONE = new TimersState(false, NodeMap.empty(), List.of(), null);

  /** A timer with the timeout that its node drew, and its end on the fact clock. */
  public record Timer(NodeId node, long timeoutMs, long dueMicros, boolean ranOut) {
    public long leftMs(long nowMicros) {
      return Math.clamp((dueMicros - nowMicros) / 1_000, 0, timeoutMs);
    }
  }

  /** Why a leader won, and when. */
  public record Outcome(Text reason, long atMicros) {}

  public TimersState without(NodeId node) {
    return new TimersState(areReported, byNode.without(node), race, outcome);
  }
}
