package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.SlotRow;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ends of the logs of a Paxos cluster.
 *
 * @param takeover how the latest leader completed the open slots, or null
 */
public record PaxosSlots(Map<NodeId, SlotRow> rows, Fact.@Nullable SlotsTakenOver takeover) {
  public static final PaxosSlots NONE = new PaxosSlots(Map.of(), null);

  public PaxosSlots {
    rows = NodeMap.copyOf(rows);
  }

  public PaxosSlots with(SlotRow row) {
    return new PaxosSlots(NodeMap.copyOf(rows).with(row.node(), row), takeover);
  }

  public PaxosSlots with(Fact.SlotsTakenOver next) {
    return takeover != null && takeover.ballot() > next.ballot()
        ? this
        : new PaxosSlots(rows, next);
  }
}
