package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.Map;

/**
 * A place with nodes, such as a data centre.
 *
 * @param nodes the members that it starts with, and its spares
 * @param roundTripMs to each other site, by its name
 * @param clients whether the clients are here unless it is lost
 */
public record Site(
    String name,
    List<NodeId> nodes,
    Map<String, Integer> roundTripMs,
    boolean clients,
    Status status) {

  /** Whether the site can be reached. */
  public enum Status {
    UP,
    /** Its nodes are down, and its clients have moved. */
    LOST,
    /** Its nodes and its clients run, but reach no other site. */
    CUT,
    /** It is lost or cut off. A trainee cannot tell which. */
    DARK
  }

  public Site {
    nodes = List.copyOf(nodes);
    roundTripMs = ImmutableMap.copyOf(roundTripMs);
  }

  @JsonIgnore
  public boolean isUp() {
    return status == Status.UP;
  }

  /** It is 0 within the site. */
  public int roundTripMsTo(Site other) {
    return roundTripMs.getOrDefault(other.name, 0);
  }

  /** Its name as one word of a command. */
  public String word() {
    return name.replace(' ', '-');
  }

  Site withStatus(Status next) {
    return new Site(name, nodes, roundTripMs, clients, next);
  }
}
