package io.lifeboat.cluster.quorum;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the loss of a site would do, and what the distances between sites cost. */
public record SiteOutlook(SystemDescription system, Topology topology) {
  /** What a write takes within one site, without a flush. */
  private static final int LOCAL_WRITE_MS = 1;

  /**
   * The time of a write.
   *
   * @param waitsFor the site whose answer completes the majority
   * @param leaderSite null if the leader is in the clients' site
   */
  public record WriteTime(
      int toLeaderMs, int toMajorityMs, Site waitsFor, @Nullable Site leaderSite) {
    /** Without any wait in the leader. */
    public int leastMs() {
      return LOCAL_WRITE_MS + toLeaderMs + toMajorityMs;
    }

    /**
     * Atomix sends a follower at most two appends in one round trip. The more requests come in that
     * time, the likelier a write waits, up to a quarter of a round trip on average.
     */
    public int ms(EngineKind engine, WorkloadSettings load) {
      boolean isPaced = engine == EngineKind.ATOMIX && load.enabled();
      double busy = isPaced ? Math.min(1, load.operationsPerSecond() * toMajorityMs / 5_000.0) : 0;
      return leastMs() + (int) (busy * toMajorityMs / 4);
    }
  }

  /** For the system's cluster at its start, when all is well. */
  public static SiteOutlook atStart(SystemDescription system) {
    Set<NodeId> members = NodeSet.copyOf(NodeId.ALL.subList(0, system.size()));
    return new SiteOutlook(system, new Topology(members, members, Set.of()));
  }

  /** Whether clients would be served again after the loss of this site. */
  public boolean canLose(Site site) {
    Topology left = afterLossOf(site);
    List<NodeId> candidates = left.running().stream().filter(left::canReachQuorum).toList();
    return !candidates.isEmpty()
        && candidates.stream().allMatch(node -> left.isLinked(NodeId.CLIENT, node));
  }

  /** The sites that are up, and without which the clients would not be served. */
  public List<Site> neededSites() {
    return system.sites().stream().filter(site -> site.isUp() && !canLose(site)).toList();
  }

  public Topology afterLossOf(Site site) {
    Topology left = topology;
    for (NodeId node : system.nodesIn(site, topology.running())) {
      left = left.withoutRunning(node);
    }
    // The clients may move, and with them the links that the cut of another site affects.
    Set<Link> cut = new HashSet<>(left.cut());
    cut.removeAll(cutLinks(system));
    cut.addAll(cutLinks(system.withStatus(site, Site.Status.LOST)));
    return left.withOnlyCut(cut);
  }

  public Topology afterCutOf(Site site) {
    return topology.withCutLinks(system.linksOutOf(site, endpoints()));
  }

  /** The links between the site with this name and all others. */
  public Set<Link> linksOutOf(String name) {
    return system.findSite(name).map(site -> system.linksOutOf(site, endpoints())).orElse(Set.of());
  }

  private Set<Link> cutLinks(SystemDescription at) {
    return at.sites().stream()
        .filter(site -> site.status() == Site.Status.CUT)
        .flatMap(site -> at.linksOutOf(site, endpoints()).stream())
        .collect(Collectors.toSet());
  }

  private Set<NodeId> endpoints() {
    return Sets.union(Sets.union(topology.voters(), topology.learners()), Set.of(NodeId.CLIENT));
  }

  /** Empty unless this leader can serve the clients. */
  public Optional<WriteTime> writeTime(NodeId leader) {
    if (!topology.canReachQuorum(leader) || !topology.isLinked(NodeId.CLIENT, leader)) {
      return Optional.empty();
    }
    NodeId last =
        topology.reachableFrom(leader).stream()
            .sorted(Comparator.comparingInt(node -> system.roundTripMs(leader, node)))
            .toList()
            .get(topology.quorum() - 1);
    int toLeaderMs = system.roundTripMs(NodeId.CLIENT, leader);
    Site leaderSite = toLeaderMs == 0 ? null : system.siteOf(leader).orElse(null);
    return system
        .siteOf(last)
        .map(site -> new WriteTime(toLeaderMs, system.roundTripMs(leader, last), site, leaderSite));
  }

  /** A voter in the clients' site under which writes would be faster, if there is one. */
  public Optional<NodeId> findNearerLeader(NodeId leader) {
    int nowMs = writeTime(leader).map(WriteTime::leastMs).orElse(0);
    return topology.running().stream()
        .filter(node -> !topology.suspects().contains(node) && topology.isLinked(leader, node))
        .filter(node ->
            writeTime(node)
                .filter(time -> time.leaderSite == null && time.leastMs() < nowMs)
                .isPresent())
        .findFirst();
  }
}
