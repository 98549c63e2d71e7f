package io.lifeboat.cluster.model;

import java.util.List;
import java.util.Optional;

/** What the replicas hold for one key. A replica that is in no group has no value. */
public record KeySample(String key, List<Held> values) {
  public KeySample {
    values = List.copyOf(values);
  }

  /**
   * The replicas with one value.
   *
   * @param value its first characters
   * @param version the index of the write that set it
   */
  public record Held(String value, long version, List<NodeId> nodes) {
    public Held {
      nodes = List.copyOf(nodes);
    }
  }

  public Optional<Held> heldBy(NodeId node) {
    return values.stream().filter(held -> held.nodes.contains(node)).findFirst();
  }
}
