package io.lifeboat.cluster.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Where the nodes run, and the list of hosts if they run on other machines. */
public record Hosting(Placement placement, List<Host> hosts) {
  public static final Hosting THREADS = new Hosting(Placement.THREADS, List.of());
  public static final Hosting PROCESSES = new Hosting(Placement.PROCESSES, List.of());

  public Hosting {
    hosts = List.copyOf(hosts);
    if (hosts.isEmpty() == (placement == Placement.HOSTS)) {
      throw new IllegalArgumentException(placement + " does not fit " + hosts.size() + " hosts");
    }
  }

  public static Hosting on(List<Host> hosts) {
    return new Hosting(Placement.HOSTS, hosts);
  }

  /**
   * The host that lists this node, or else the next host in turn; empty if nodes run on this
   * machine.
   */
  public Optional<Host> of(NodeId node) {
    if (hosts.isEmpty()) {
      return Optional.empty();
    }
    return hosts.stream()
        .filter(host -> host.nodes().contains(node))
        .findFirst()
        .or(() -> Optional.of(hosts.get((node.number() - 1) % hosts.size())));
  }

  /** The name of the host of every possible node. */
  public Map<NodeId, String> names() {
    Map<NodeId, String> names = new TreeMap<>();
    NodeId.ALL.forEach(node -> of(node).ifPresent(host -> names.put(node, host.name())));
    return names;
  }

  /** Returns a copy without remote machines, for work that needs the nodes' files here. */
  public Hosting local() {
    return hosts.isEmpty() ? this : PROCESSES;
  }
}
