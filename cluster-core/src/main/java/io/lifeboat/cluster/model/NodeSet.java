package io.lifeboat.cluster.model;

import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of nodes, in the order of their numbers. With ten possible elements there are
 * only 1,024 different sets, which are created in advance. Long recordings use millions of them.
 */
public final class NodeSet extends AbstractSet<NodeId> {
  private static final int ENDPOINTS = 10;
  private static final NodeSet[] ALL = new NodeSet[1 << ENDPOINTS];

  static {
    for (int bits = 0; bits < ALL.length; bits++) {
      ALL[bits] = new NodeSet(bits);
    }
  }

  public static final NodeSet NONE = ALL[0];

  /** Bit 0 stands for the client, the other bits for the nodes with their numbers. */
  private final int bits;

  private NodeSet(int bits) {
    this.bits = bits;
  }

  public static NodeSet copyOf(Collection<NodeId> nodes) {
    if (nodes instanceof NodeSet same) {
      return same;
    }
    int bits = 0;
    for (NodeId node : nodes) {
      bits |= 1 << node.number();
    }
    return ALL[bits];
  }

  /** The set with this node added. */
  public NodeSet plus(NodeId node) {
    return ALL[bits | 1 << node.number()];
  }

  /** The set without this node. */
  public NodeSet minus(NodeId node) {
    return ALL[bits & ~(1 << node.number())];
  }

  /** The set without these nodes. */
  public NodeSet minusAll(Collection<NodeId> nodes) {
    return ALL[bits & ~copyOf(nodes).bits];
  }

  /** The nodes that are in both sets. */
  public NodeSet and(NodeSet other) {
    return ALL[bits & other.bits];
  }

  /** The nodes that are in either set. */
  public NodeSet or(NodeSet other) {
    return ALL[bits | other.bits];
  }

  /** Whether every node of the other set is in this one. */
  public boolean includes(NodeSet other) {
    return (other.bits & ~bits) == 0;
  }

  @Override
  public boolean contains(@Nullable Object object) {
    return object instanceof NodeId node && (bits & 1 << node.number()) != 0;
  }

  @Override
  public int size() {
    return Integer.bitCount(bits);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeSet set ? bits == set.bits : super.equals(other);
  }

  /** Equals the hash code of any set with the same elements. */
  @Override
  public int hashCode() {
    return super.hashCode();
  }

  @Override
  public Iterator<NodeId> iterator() {
    return new Iterator<>() {
      private int remainingBits = bits;

      @Override
      public boolean hasNext() {
        return remainingBits != 0;
      }

      @Override
      public NodeId next() {
        if (remainingBits == 0) {
          throw new NoSuchElementException();
        }
        int number = Integer.numberOfTrailingZeros(remainingBits);
        remainingBits &= remainingBits - 1;
        return NodeId.endpoint(number);
      }
    };
  }
}
