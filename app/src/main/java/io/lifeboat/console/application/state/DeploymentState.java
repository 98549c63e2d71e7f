package io.lifeboat.console.application.state;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.quorum.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Where the nodes run, and how their connections are protected.
 *
 * @param hosts the machine of each node; empty when all are on this one
 * @param clocks by the name of the machine
 * @param slowDisks the nodes whose processes report slow writes
 */
public record DeploymentState(
    Placement placement,
    Map<NodeId, String> hosts,
    Map<NodeId, Fact.ProcessFigures> processes,
    Map<String, Fact.HostClock> clocks,
    Fact.Certificates certificates,
    Set<NodeId> slowDisks,
    ExternalState external) {
  public static final DeploymentState NONE =
      new DeploymentState(
          Placement.THREADS,
          Map.of(),
          Map.of(),
          Map.of(),
          new Fact.Certificates(List.of(), List.of(), Map.of()),
          Set.of(),
          ExternalState.NONE);

  public DeploymentState with(Fact.NodesHosted f) {
    return new DeploymentState(
        f.hosts().isEmpty() ? Placement.PROCESSES : Placement.HOSTS,
        f.hosts(),
        processes,
        clocks,
        certificates,
        slowDisks,
        external);
  }

  public DeploymentState with(Fact.ProcessFigures f) {
    return new DeploymentState(
        placement, hosts, with(processes, f.node(), f), clocks, certificates, slowDisks, external);
  }

  public DeploymentState with(Fact.HostClock f) {
    return new DeploymentState(
        placement, hosts, processes, with(clocks, f.host(), f), certificates, slowDisks, external);
  }

  public DeploymentState with(Fact.Certificates f) {
    return new DeploymentState(placement, hosts, processes, clocks, f, slowDisks, external);
  }

  public DeploymentState with(ExternalState next) {
    return new DeploymentState(placement, hosts, processes, clocks, certificates, slowDisks, next);
  }

  /** Returns a copy in which this node's disk is slow, or is not. */
  public DeploymentState withSlowDisk(NodeId node, boolean slow) {
    NodeSet others = NodeSet.copyOf(slowDisks).minus(node);
    return new DeploymentState(
        placement,
        hosts,
        processes,
        clocks,
        certificates,
        slow ? others.plus(node) : others,
        external);
  }

  private static <K, V> Map<K, V> with(Map<K, V> before, K key, V value) {
    Map<K, V> next = new HashMap<>(before);
    next.put(key, value);
    return ImmutableMap.copyOf(next);
  }

  public Optional<Fact.HostClock> clockOf(NodeId node) {
    return Optional.ofNullable(hosts.get(node)).map(clocks::get);
  }

  /** The remainder of the cluster if this node's machine fails. */
  public Topology withoutHostOf(NodeId node, Topology topology) {
    Topology left = topology;
    for (NodeId other : topology.running()) {
      if (Objects.equals(hosts.get(other), hosts.get(node))) {
        left = left.withoutRunning(other);
      }
    }
    return left;
  }

  public boolean isSecure() {
    return !certificates.all().isEmpty();
  }

  public Optional<CertificateInfo> certificateOf(NodeId node) {
    return certificates.all().stream().filter(each -> each.owner().equals(node)).findFirst();
  }
}
