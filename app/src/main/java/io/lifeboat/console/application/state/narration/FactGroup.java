package io.lifeboat.console.application.state.narration;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The facts collected so far that are reported as one event.
 *
 * @param key what the facts have in common
 * @param count the number of facts
 * @param rounds how often the same sequence started again
 * @param links the affected links
 * @param nodes the affected nodes
 * @param opening a detail of the first fact that stays in the sentence
 * @param lastMicros the time of the last fact
 */
record FactGroup(
    Key key,
    int count,
    int rounds,
    Set<Link> links,
    Set<NodeId> nodes,
    long opening,
    long lastMicros) {

  FactGroup {
    links = ImmutableSet.copyOf(links);
    nodes = NodeSet.copyOf(nodes);
  }

  /** The kinds of groups. */
  enum Kind {
    /** Links that one command cuts together. */
    CUT(1_000_000L),
    HEALED(1_000_000L),
    DISTURBED(1_000_000L),
    /** Requests of one candidate in one term. */
    ASKED(75_000_000L),
    /**
     * Repeated facts of the same kind. The engine waits up to a minute before it contacts a silent
     * node again.
     */
    REPEATED(75_000_000L),
    /** Nodes that apply the same configuration. */
    CONFIGURED(10_000_000L);

    private final long gapMicros;

    Kind(long gapMicros) {
      this.gapMicros = gapMicros;
    }
  }

  /**
   * What the facts of a group have in common. It is looked up often, so for speed it is not a
   * record.
   */
  static final class Key {
    private final Kind kind;
    private final List<Object> common;
    private final int hash;

    private Key(Kind kind, List<Object> common) {
      this.kind = kind;
      this.common = common;
      this.hash = 31 * kind.ordinal() + common.hashCode();
    }

    static Key of(Kind kind, Object... common) {
      return new Key(kind, List.of(common));
    }

    Kind kind() {
      return kind;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return this == other
          || (other instanceof Key key
              && hash == key.hash
              && kind == key.kind
              && common.equals(key.common));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  static FactGroup start(Key key, long atMicros) {
    return new FactGroup(key, 1, 1, Set.of(), Set.of(), 0, atMicros);
  }

  /** Adds a fact. */
  FactGroup withRepeat(long atMicros) {
    return new FactGroup(key, count + 1, rounds, links, nodes, opening, atMicros);
  }

  FactGroup with(Link link) {
    Set<Link> next = new HashSet<>(links);
    next.add(link);
    return new FactGroup(key, count, rounds, next, nodes, opening, lastMicros);
  }

  FactGroup with(NodeId node) {
    Set<NodeId> next = NodeSet.copyOf(nodes).plus(node);
    return new FactGroup(key, count, rounds, links, next, opening, lastMicros);
  }

  /** Starts the sequence again, with this node as the first. */
  FactGroup newRound(NodeId first) {
    return new FactGroup(key, count, rounds + 1, links, Set.of(first), opening, lastMicros);
  }

  FactGroup opening(long value) {
    return new FactGroup(key, count, rounds, links, nodes, value, lastMicros);
  }

  /** Whether a fact at this time can still belong to the group. */
  boolean isOpenAt(long atMicros) {
    return atMicros - lastMicros <= key.kind().gapMicros;
  }

  List<NodeId> sortedNodes() {
    List<NodeId> sorted = new ArrayList<>(nodes);
    sorted.sort(null);
    return sorted;
  }
}
