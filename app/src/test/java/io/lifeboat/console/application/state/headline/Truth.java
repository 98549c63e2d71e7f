package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the facts say, computed in the plainest way and without the console's reducer. */
final class Truth {
  /** A fact about a node, with its time. */
  record Loss(Class<? extends Fact> kind, NodeId node, long atMicros) {}

  final Set<NodeId> answering = new HashSet<>();
  final List<Loss> losses = new ArrayList<>();
  private final Set<Link> cut = new HashSet<>();
  private final Set<NodeId> paused = new HashSet<>();
  private final Map<String, long[]> faults = new HashMap<>();
  private final Map<NodeId, Set<NodeId>> voters = new HashMap<>();
  private List<Link> refused = List.of();
  private Set<NodeId> first = Set.of();
  private final Map<NodeId, Boolean> recovering = new HashMap<>();
  private final TreeMap<Long, RequestCounts> requests = new TreeMap<>();
  boolean knowsDueTimes = true;
  long failureReportedMicros = Long.MIN_VALUE;
  boolean hasLoad = true;
  private long downSinceMicros;

  /** When a request was last served in full, and whether others got less since then. */
  private long servedMicros;

  private boolean isMakeshift;

  /** The length of the last outage that has ended. */
  long outageMicros;

  private boolean paxos;
  private long term;
  @Nullable NodeId leader;

  void accept(FactRecord record) {
    long at = record.atMicros();
    switch (record.fact()) {
      case Fact.ClusterStarting f -> {
        first = Set.copyOf(f.nodes());
        paxos = f.engine().algorithm() == Algorithm.PAXOS;
      }
      case Fact.ServiceUnavailable f -> downSinceMicros = f.sinceMicros();
      case Fact.ServiceAvailable _ -> outageMicros = record.atMicros() - downSinceMicros;
      case Fact.WorkloadChanged(var load) -> hasLoad = load.enabled();
      case Fact.GatewayFigures f -> {
        List<DueRequests> reports = f.requests();
        if (reports == null) {
          knowsDueTimes = false;
        } else {
          reports.forEach(due ->
              requests.merge(due.slotMs() * 1_000 + 125_000, due.counts(), RequestCounts::plus));
          if (reports.stream().anyMatch(due -> due.counts().notServed() > 0)) {
            failureReportedMicros = record.atMicros();
          }
          noteFullService(reports, at);
        }
      }
      case Fact.NodeStarted f -> runs(f.node());
      case Fact.RoleChanged f when f.role() != Role.INACTIVE -> {
        runs(f.node());
        recovering.put(f.node(), paxos && f.role() == Role.PROMOTABLE);
        // A Raft leader reports its new role one fact before it reports that it stepped down.
        if (f.node().equals(leader) && f.role() != Role.LEADER && f.term() >= term) {
          leader = null;
        }
      }
      case Fact.NodeUnfrozen f -> continues(f.node());
      case Fact.NodeAnswering f when f.answers() -> continues(f.node());
      case Fact.NodeAnswering f -> pauses(record, f.node());
      case Fact.NodeFrozen f -> pauses(record, f.node());
      case Fact.NodeKilled f -> ends(record, f.node());
      case Fact.NodeStopped f -> ends(record, f.node());
      case Fact.NodeRemoved f -> ends(record, f.node());
      case Fact.LinkCut f -> {
        cut.add(new Link(f.from(), f.to()));
        losses.add(new Loss(Fact.LinkCut.class, f.from(), at));
      }
      case Fact.LinkHealed f -> cut.remove(new Link(f.from(), f.to()));
      case Fact.Certificates f -> refused = f.refused();
      case Fact.LeaderElected f when f.term() > term -> {
        term = f.term();
        leader = f.node();
      }
      case Fact.SteppedDown f when f.node().equals(leader) && f.term() >= term -> leader = null;
      case Fact.ConfigurationChanged f ->
          voters.put(
              f.node(),
              f.members().stream()
                  .filter(member -> member.type() == MemberType.VOTER)
                  .map(Member::node)
                  .collect(Collectors.toSet()));
      case Fact.FaultChanged f ->
          faults.computeIfAbsent(f.id(), _ -> new long[] {at, 0})[1] =
              f.phase().isActive() ? Long.MAX_VALUE : at;
      default -> {}
    }
  }

  private void runs(NodeId node) {
    if (!paused.contains(node)) {
      answering.add(node);
    }
  }

  private void continues(NodeId node) {
    paused.remove(node);
    answering.add(node);
  }

  private void pauses(FactRecord record, NodeId node) {
    paused.add(node);
    answering.remove(node);
    losses.add(new Loss(record.fact().getClass(), node, record.atMicros()));
  }

  private void ends(FactRecord record, NodeId node) {
    pauses(record, node);
    paused.remove(node);
    leader = node.equals(leader) ? null : leader;
  }

  /** The requests of the slots whose middle is in this time. */
  RequestCounts requests(long fromMicros, long toMicros) {
    return requests.subMap(fromMicros, toMicros).values().stream()
        .reduce(RequestCounts.NONE, RequestCounts::plus);
  }

  boolean wasFaultActive(long atMicros) {
    return faults.values().stream().anyMatch(span -> span[0] <= atMicros && atMicros <= span[1]);
  }

  /** Whether the leader has a change of members that may still be lost with it. */
  boolean isChangingMembers() {
    Set<NodeId> ofLeader = voters.getOrDefault(leader, first);
    return ofLeader.stream()
            .filter(node -> ofLeader.equals(voters.getOrDefault(node, first)))
            .count()
        <= ofLeader.size() / 2;
  }

  /** How many more voters may fail, by the configuration of the leader; null without one. */
  @Nullable Integer margin() {
    NodeId leads = leader;
    if (leads == null) {
      return null;
    }
    List<NodeId> all = List.copyOf(voters.getOrDefault(leads, first));
    List<NodeId> up =
        all.stream()
            .filter(answering::contains)
            .filter(node -> !recovering.getOrDefault(node, false))
            .toList();
    long best = up.contains(leads) ? up.stream().filter(node -> isLinked(leads, node)).count() : 0;
    int quorum = all.size() / 2 + 1;
    int fewestFatal = up.size();
    for (int subset = 1; subset < 1 << up.size(); subset++) {
      List<NodeId> group = new ArrayList<>();
      for (int i = 0; i < up.size(); i++) {
        if ((subset >> i & 1) == 1) {
          group.add(up.get(i));
        }
      }
      if (group.stream().allMatch(a -> group.stream().allMatch(b -> isLinked(a, b)))) {
        best = Math.max(best, group.size());
      }
      if (group.stream()
          .noneMatch(a -> group.stream().filter(b -> isLinked(a, b)).count() >= quorum)) {
        fewestFatal = Math.min(fewestFatal, up.size() - group.size());
      }
    }
    return Math.min((int) best - quorum, fewestFatal - 1);
  }

  private boolean isLinked(NodeId a, NodeId b) {
    return List.of(new Link(a, b), new Link(b, a)).stream()
        .noneMatch(link -> cut.contains(link) || refused.contains(link));
  }

  /** An outage includes the time in which clients got only refusals and replicas' answers. */
  private void noteFullService(List<DueRequests> reports, long at) {
    if (reports.stream().anyMatch(due -> due.counts().served() > 0)) {
      outageMicros = isMakeshift ? Math.max(outageMicros, at - servedMicros) : outageMicros;
      servedMicros = at;
      isMakeshift = false;
    } else {
      isMakeshift |=
          reports.stream().anyMatch(due -> due.counts().fromReplica() + due.counts().refused() > 0);
    }
  }
}
