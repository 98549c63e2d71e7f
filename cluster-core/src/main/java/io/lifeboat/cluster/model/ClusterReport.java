package io.lifeboat.cluster.model;

import com.google.common.collect.ImmutableSet;
import java.util.List;
import java.util.Set;

/** The cluster at one moment: each node's own report, and the links that are cut. */
public record ClusterReport(
    List<NodeReport> nodes,
    Set<Link> cutLinks,
    Set<SwitchName> switchesOn,
    boolean faultsBlocked,
    WorkloadSettings workload) {
  public ClusterReport {
    nodes = List.copyOf(nodes);
    cutLinks = ImmutableSet.copyOf(cutLinks);
    switchesOn = ImmutableSet.copyOf(switchesOn);
  }
}
