package io.lifeboat.cluster.network;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a node's process must know about the network. The console sends the complete map after each
 * change.
 *
 * @param disturbed links on which the console decides about each message
 * @param refused links on which no connection can be made
 */
public record NetworkMap(
    Set<Entry> endpoints, Set<Link> cut, Set<Link> disturbed, Set<Link> refused) {
  public NetworkMap {
    endpoints = ImmutableSet.copyOf(endpoints);
    cut = ImmutableSet.copyOf(cut);
    disturbed = ImmutableSet.copyOf(disturbed);
    refused = ImmutableSet.copyOf(refused);
  }

  /** The address of a node or the client. */
  public record Entry(NodeId endpoint, String host, int port, boolean refusing) {}

  /** A copy of this map in which this endpoint refuses connections. */
  public NetworkMap withRefusingEndpoint(NodeId endpoint) {
    return new NetworkMap(
        endpoints.stream()
            .map(each ->
                each.endpoint().equals(endpoint)
                    ? new Entry(endpoint, each.host(), each.port(), true)
                    : each)
            .collect(Collectors.toSet()),
        cut,
        disturbed,
        refused);
  }
}
