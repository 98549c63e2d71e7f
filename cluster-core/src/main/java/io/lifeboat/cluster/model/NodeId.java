package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The name of a node ("n1" … "n9") or of the built-in client ("client"). It never changes; the
 * number determines the position on the ring.
 */
public record NodeId(@JsonValue String value) implements Comparable<NodeId> {

  /** The built-in client. It has links like a node, but no vote and no log. */
  public static final NodeId CLIENT = new NodeId("client");

  /** The highest number of a node. */
  public static final int MAX_NUMBER = 9;

  /** All nodes that there can be, in the order of their numbers. */
  public static final List<NodeId> ALL =
      IntStream.rangeClosed(1, MAX_NUMBER).mapToObj(number -> new NodeId("n" + number)).toList();

  @JsonCreator
  public NodeId {
    boolean isNode =
        value.length() == 2
            && value.charAt(0) == 'n'
            && value.charAt(1) >= '1'
            && value.charAt(1) <= '9';
    if (!isNode && !value.equals("client")) {
      throw new IllegalArgumentException(
          "a node is named n1 to n9 or client, not \"" + value + "\"");
    }
  }

  /** The node with this number, 1 to 9. */
  public static NodeId of(int number) {
    return number >= 1 && number <= MAX_NUMBER ? ALL.get(number - 1) : new NodeId("n" + number);
  }

  /** The node or client with this {@link #number}. */
  static NodeId endpoint(int number) {
    return number == 0 ? CLIENT : of(number);
  }

  /** The node or client with this name. */
  public static NodeId named(String name) {
    return name.length() == 2 && name.charAt(0) == 'n'
        ? of(name.charAt(1) - '0')
        : new NodeId(name);
  }

  /** 1 to 9 for a node, 0 for the client. */
  public int number() {
    char second = value.charAt(1);
    return second > '9' ? 0 : second - '0';
  }

  public boolean isClient() {
    return value.charAt(0) == 'c';
  }

  @Override
  public int compareTo(NodeId other) {
    return Integer.compare(number(), other.number());
  }

  // Written explicitly because nodes are keys of most maps here. The generated method of a record
  // uses a method handle, which is ten times slower with the first compiler tier.
  @Override
  public boolean equals(@Nullable Object other) {
    return this == other || (other instanceof NodeId node && number() == node.number());
  }

  @Override
  public int hashCode() {
    return value.hashCode();
  }

  @Override
  public String toString() {
    return value;
  }
}
