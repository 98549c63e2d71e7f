package io.lifeboat.cluster.model;

import com.google.common.collect.Iterators;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from nodes to values, in the order of their numbers. A changed map is a copy of
 * ten references, which is cheap enough to make for each fact.
 */
public final class NodeMap<V> extends AbstractMap<NodeId, V> {
  private static final int ENDPOINTS = 10;
  private static final NodeMap<?> EMPTY = new NodeMap<>(new Object[ENDPOINTS], NodeSet.NONE);

  /** Nodes are ordered by number; the client comes first. */
  private final @Nullable Object[] values;

  private final NodeSet nodes;

  private NodeMap(@Nullable Object[] values, NodeSet nodes) {
    this.values = values;
    this.nodes = nodes;
  }

  @SuppressWarnings("unchecked") // It is empty, so the type does not matter.
  public static <V> NodeMap<V> empty() {
    return (NodeMap<V>) EMPTY;
  }

  public static <V> NodeMap<V> copyOf(Map<NodeId, V> map) {
    if (map instanceof NodeMap<V> same) {
      return same;
    }
    if (map.isEmpty()) {
      return empty();
    }
    @Nullable Object[] values = new @Nullable Object[ENDPOINTS];
    map.forEach((node, value) -> values[node.number()] = Objects.requireNonNull(value));
    return new NodeMap<>(values, NodeSet.copyOf(map.keySet()));
  }

  /** The map with a new value for this node. */
  public NodeMap<V> with(NodeId node, V value) {
    int number = node.number();
    @Nullable Object[] next = copy();
    next[number] = Objects.requireNonNull(value);
    return new NodeMap<>(next, values[number] == null ? nodes.plus(node) : nodes);
  }

  /** The map without this node. */
  public NodeMap<V> without(NodeId node) {
    int number = node.number();
    if (values[number] == null) {
      return this;
    }
    @Nullable Object[] next = copy();
    next[number] = null;
    return size() == 1 ? empty() : new NodeMap<>(next, nodes.minus(node));
  }

  /** The first compiler tier makes {@code clone} a call into the virtual machine. */
  private @Nullable Object[] copy() {
    @Nullable Object[] next = new @Nullable Object[ENDPOINTS];
    System.arraycopy(values, 0, next, 0, ENDPOINTS);
    return next;
  }

  @Override
  public NodeSet keySet() {
    return nodes;
  }

  @Override
  public void forEach(BiConsumer<? super NodeId, ? super V> action) {
    for (NodeId node : nodes) {
      action.accept(node, Objects.requireNonNull(get(node)));
    }
  }

  @Override
  public boolean isEmpty() {
    return nodes.size() == 0;
  }

  @Override
  @SuppressWarnings("unchecked") // Only values of this type are added.
  public @Nullable V get(@Nullable Object key) {
    return key instanceof NodeId node ? (V) values[node.number()] : null;
  }

  @Override
  public V getOrDefault(@Nullable Object key, V fallback) {
    V value = get(key);
    return value == null ? fallback : value;
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return get(key) != null;
  }

  @Override
  public int size() {
    return nodes.size();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeMap<?> map
        ? map == this || (nodes.equals(map.nodes) && Arrays.equals(values, map.values))
        : super.equals(other);
  }

  /** Equals the hash code of any map with the same entries. */
  @Override
  public int hashCode() {
    return super.hashCode();
  }

  @Override
  public Set<Entry<NodeId, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return nodes.size();
      }

      @Override
      public Iterator<Entry<NodeId, V>> iterator() {
        return Iterators.transform(
            nodes.iterator(), node -> Map.entry(node, Objects.requireNonNull(get(node))));
      }
    };
  }
}
