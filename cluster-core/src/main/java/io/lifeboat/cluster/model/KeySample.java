package io.lifeboat.cluster.model;

import java.util.List;
import java.util.Optional;

/** What the replicas hold for one key. A replica that is in no group has no value. */
public record KeySample(String key, List<Held> values) {
  private static final int MAX_VALUE_CHARS = 24;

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

  /** A value as a sample holds it. */
  public static String shorten(String value) {
    if (value.length() <= MAX_VALUE_CHARS) {
      return value;
    }
    boolean splitsPair = Character.isHighSurrogate(value.charAt(MAX_VALUE_CHARS - 1));
    return value.substring(0, MAX_VALUE_CHARS - (splitsPair ? 1 : 0)) + "…";
  }

  public Optional<Held> heldBy(NodeId node) {
    return values.stream().filter(held -> held.nodes.contains(node)).findFirst();
  }
}
