package io.lifeboat.cluster.quorum;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * What keeps running nodes from working together.
 *
 * @param refused the links on which a certificate is refused
 * @param silent the nodes whose processes do not answer
 * @param hosts the machine of each node; empty when all are on this one
 * @param lostHosts the machines that do not answer
 * @param unreachable the nodes that the others do not hear. A trainee sees this in place of faults
 */
public record Connectivity(
    Set<Link> cut,
    Set<Link> refused,
    NodeSet silent,
    Map<NodeId, String> hosts,
    Set<String> lostHosts,
    NodeSet unreachable) {
  public static final Connectivity FULL =
      new Connectivity(Set.of(), Set.of(), NodeSet.NONE, Map.of(), Set.of(), NodeSet.NONE);

  public Connectivity {
    cut = ImmutableSet.copyOf(cut);
    refused = ImmutableSet.copyOf(refused);
    hosts = ImmutableMap.copyOf(hosts);
    lostHosts = ImmutableSet.copyOf(lostHosts);
  }

  public Set<Link> unusableLinks() {
    return refused.isEmpty() ? cut : Sets.union(cut, refused);
  }

  /** Whether the node's process or machine does not answer. */
  public boolean isUnresponsive(NodeId node) {
    return silent.contains(node)
        || (hosts.containsKey(node) && lostHosts.contains(hosts.get(node)));
  }

  public boolean isUnreachable(NodeId node) {
    return isUnresponsive(node) || unreachable.contains(node);
  }

  public Connectivity withCut(Link link, boolean isCut) {
    return withOnlyCut(with(cut, link, isCut));
  }

  public Connectivity withOnlyCut(Set<Link> links) {
    return new Connectivity(links, refused, silent, hosts, lostHosts, unreachable);
  }

  public Connectivity withRefused(Collection<Link> links) {
    return new Connectivity(cut, ImmutableSet.copyOf(links), silent, hosts, lostHosts, unreachable);
  }

  public Connectivity withSilent(NodeId node, boolean isSilent) {
    return new Connectivity(
        cut,
        refused,
        isSilent ? silent.plus(node) : silent.minus(node),
        hosts,
        lostHosts,
        unreachable);
  }

  public Connectivity withHosts(Map<NodeId, String> next) {
    return new Connectivity(cut, refused, silent, next, lostHosts, unreachable);
  }

  public Connectivity withLostHost(String host, boolean isLost) {
    return new Connectivity(
        cut, refused, silent, hosts, with(lostHosts, host, isLost), unreachable);
  }

  public Connectivity withUnreachable(Collection<NodeId> nodes) {
    return new Connectivity(cut, refused, silent, hosts, lostHosts, NodeSet.copyOf(nodes));
  }

  private static <T> Set<T> with(Set<T> set, T element, boolean isIncluded) {
    return isIncluded ? Sets.union(set, Set.of(element)) : Sets.difference(set, Set.of(element));
  }
}
