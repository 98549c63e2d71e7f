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
public record SlotsView(Map<NodeId, SlotRow> rows, Fact.@Nullable SlotsTakenOver takeover) {
  public static final SlotsView NONE = new SlotsView(Map.of(), null);

  public SlotsView {
    rows = NodeMap.copyOf(rows);
  }

  public SlotsView with(SlotRow row) {
    return new SlotsView(NodeMap.copyOf(rows).with(row.node(), row), takeover);
  }

  public SlotsView with(Fact.SlotsTakenOver next) {
    return takeover != null && takeover.ballot() > next.ballot() ? this : new SlotsView(rows, next);
  }
}
