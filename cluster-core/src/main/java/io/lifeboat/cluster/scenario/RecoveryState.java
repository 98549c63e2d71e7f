package io.lifeboat.cluster.scenario;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.cluster.text.English;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the facts say about a recovery: which members are behind, and which faults still keep the
 * cluster from recovering. Not thread-safe.
 */
final class RecoveryState {
  /** These faults take single nodes away or do no harm, so a majority can work without them. */
  private static final Set<FaultKind> TOLERATED =
      EnumSet.of(
          FaultKind.KILL,
          FaultKind.FREEZE,
          FaultKind.ISOLATE,
          FaultKind.SITE_LOST,
          FaultKind.SITE_CUT,
          FaultKind.WORKER_FREEZE,
          FaultKind.WORKER_KILL,
          FaultKind.WORKER_CUT,
          FaultKind.HOT_KEY,
          FaultKind.WRONG_APPLY,
          FaultKind.WIPED_DISK);

  private final ClusterPicture picture;
  private final Map<NodeId, Fact.NodeLevels> levels = new HashMap<>();
  private final Map<NodeId, Fact.ConfigurationChanged> configurations = new HashMap<>();
  private final Map<NodeId, Phrase> refusedStarts = new HashMap<>();
  private final Map<String, Fact.FaultChanged> faults = new LinkedHashMap<>();
  private final Set<NodeId> repairs = new TreeSet<>();
  private final Set<NodeId> damaged = new TreeSet<>();
  private final Set<NodeId> slowDisks = new HashSet<>();
  private final Set<DegradeSwitch> forced = EnumSet.noneOf(DegradeSwitch.class);
  private final Map<NodeId, CommandId> repairCommands = new HashMap<>();

  /** The nodes that a rebuild has removed, until they vote. It continues after a failure. */
  private final Set<NodeId> rejoining = new TreeSet<>();

  private boolean levelChosen;
  private boolean autoRepair;

  /** Whether the last comparison found a difference that no majority decides. */
  private boolean isDisputed;

  RecoveryState(ClusterPicture picture) {
    this.picture = picture;
  }

  void accept(FactRecord record) {
    recordDamage(record.fact());
    recordRejoining(record.fact(), record.cause());
    switch (record.fact()) {
      case Fact.NodeLevels now -> levels.put(now.node(), now);
      case Fact.ConfigurationChanged changed -> configurations.put(changed.node(), changed);
      case Fact.NodeStarting starting -> {
        levels.remove(starting.node());
        slowDisks.remove(starting.node());
        refusedStarts.remove(starting.node());
      }
      case Fact.DiskLatency disk
          when disk.slow()
              && faults.values().stream().noneMatch(each -> each.fault() == FaultKind.SLOW_DISK) ->
          slowDisks.add(disk.node());
      case Fact.DiskLatency disk -> slowDisks.remove(disk.node());
      case Fact.HistoryRestarted _ -> configurations.clear();
      case Fact.NodeStartRefused refused ->
          refusedStarts.put(refused.node(), refused.explanation());
      case Fact.NodeRemoved removed -> {
        configurations.remove(removed.node());
        refusedStarts.remove(removed.node());
      }
      case Fact.FaultChanged fault when fault.phase().isActive() -> faults.put(fault.id(), fault);
      case Fact.FaultChanged fault -> faults.remove(fault.id());
      case Fact.RepairChanged repair when repair.phase() == RepairPhase.STARTED ->
          repairs.add(repair.node());
      case Fact.RepairChanged repair -> repairs.remove(repair.node());
      case Fact.SwitchChanged turned when turned.name() == SwitchName.AUTO_REPAIR ->
          autoRepair = turned.on();
      case Fact.DegradeSwitchChanged turned when turned.position() == SwitchPosition.FORCED_ON ->
          forced.add(turned.name());
      case Fact.DegradeSwitchChanged turned -> forced.remove(turned.name());
      case Fact.ServiceLevelChanged level -> levelChosen = level.chosen() != null;
      case Fact.ReplicasDiffer differ -> isDisputed = differ.suspects().isEmpty();
      case Fact.ReplicasAgree _ -> isDisputed = false;
      default -> {
        // Other facts do not concern a recovery.
      }
    }
  }

  private void recordRejoining(Fact fact, @Nullable CommandId cause) {
    switch (fact) {
      case Fact.RepairChanged repair when repair.phase() == RepairPhase.COMPLETED ->
          rejoining.remove(repair.node());
      case Fact.RepairChanged repair when cause != null -> repairCommands.put(repair.node(), cause);
      case Fact.NodeRemoved removed
          when cause != null && cause.equals(repairCommands.get(removed.node())) ->
          rejoining.add(removed.node());
      case Fact.NodeRemoved removed -> rejoining.remove(removed.node());
      case Fact.ConfigurationChanged own
          when voters(own).contains(own.node()) && picture.members().contains(own.node()) ->
          rejoining.remove(own.node());
      default -> {
        // Other facts neither remove a node nor give it a vote.
      }
    }
  }

  private void recordDamage(Fact fact) {
    switch (fact) {
      case Fact.FaultChanged fault
          when fault.fault().damagesFiles() && fault.phase() == FaultPhase.VERIFIED ->
          damaged.addAll(fault.targets());
      case Fact.RepairChanged repair when repair.endsDamage(picture.state().algorithm()) ->
          damaged.remove(repair.node());
      case Fact.NodeRemoved removed -> damaged.remove(removed.node());
      case Fact.QuorumRecovered recovered -> damaged.remove(recovered.node());
      default -> {
        // Damage that no fault injected explains nothing.
      }
    }
  }

  /** Whether a fault is about to end by itself, or is ending. */
  boolean isFaultEnding() {
    return faults.values().stream()
        .anyMatch(fault -> fault.remainingMs() != null || fault.phase() == FaultPhase.REVERTING);
  }

  Optional<NodeId> leader() {
    return Optional.ofNullable(picture.leader());
  }

  /** The highest index that a node has reported as committed. */
  long commitIndex(NodeId node) {
    Fact.NodeLevels known = levels.get(node);
    return known == null ? 0 : known.commitIndex();
  }

  long lowestAppliedIndex() {
    return liveNodes().stream()
        .mapToLong(node -> levels.containsKey(node) ? levels.get(node).appliedIndex() : 0)
        .min()
        .orElse(0);
  }

  /** Whether a node reports slow writes that no fault causes. */
  boolean hasSlowDisk() {
    return !slowDisks.isEmpty();
  }

  /** Describes each member that lacks this index, the leader's configuration or its vote. */
  List<String> describeLaggingMembers(long index, Function<Phrase, String> wording) {
    List<String> behind = new ArrayList<>();
    Set<NodeId> up = liveNodes();
    Set<NodeId> expected = members();
    // The leader may not have added a new node yet.
    up.stream().filter(this::lacksVote).forEach(expected::add);
    expected.removeIf(this::isLeftDamaged);
    for (NodeId node : expected) {
      Fact.NodeLevels known = levels.get(node);
      if (repairs.contains(node)) {
        behind.add(node + " was being repaired");
      } else if (refusedStarts.containsKey(node)) {
        behind.add(node + " did not start (" + wording.apply(refusedStarts.get(node)) + ")");
      } else if (autoRepair && picture.with(NodeStatus.QUARANTINED).contains(node)) {
        behind.add(node + " was still quarantined");
      } else if (up.contains(node) && (known == null || known.appliedIndex() < index)) {
        behind.add(node + " was at index " + (known == null ? 0 : known.appliedIndex()));
      } else if (up.contains(node) && !membersOf(node).equals(membersOf(picture.leader()))) {
        behind.add(node + " had a different configuration");
      } else if (up.contains(node) && lacksVote(node)) {
        behind.add(node + " could not vote yet");
      }
    }
    // An engine may refuse a new member while another one is away.
    if (absentMembers().isEmpty()) {
      rejoining.stream()
          .filter(node -> !picture.members().contains(node) && !picture.isolated().contains(node))
          .forEach(node -> behind.add(node + " had not joined again"));
    }
    return behind;
  }

  /** Whether nothing was asked to repair this node. A recovering acceptor has a new file. */
  private boolean isLeftDamaged(NodeId node) {
    return damaged.contains(node)
        && !autoRepair
        && !repairs.contains(node)
        && !picture.state().isRecoveringAcceptor(node);
  }

  private boolean lacksVote(NodeId node) {
    return picture.state().topology().learners().contains(node) || rejoining.contains(node);
  }

  private List<Member> membersOf(@Nullable NodeId node) {
    Fact.ConfigurationChanged own = node == null ? null : configurations.get(node);
    return own == null ? List.of() : own.members();
  }

  /** The members that faults or commands keep away. */
  List<NodeId> absentMembers() {
    Set<NodeId> up = liveNodes();
    return members().stream().filter(node -> !up.contains(node)).toList();
  }

  /**
   * The nodes in the leader's configuration, and in those of its members that are up. A node that
   * only the leader has dropped is stranded, not removed.
   */
  private Set<NodeId> members() {
    Set<NodeId> members = new TreeSet<>(picture.members());
    NodeId leader = picture.leader();
    Fact.ConfigurationChanged leaders = leader == null ? null : configurations.get(leader);
    if (leaders != null) {
      Set<NodeId> up = liveNodes();
      Set<NodeId> configured = new HashSet<>();
      for (Member member : leaders.members()) {
        configured.add(member.node());
        Fact.ConfigurationChanged own = configurations.get(member.node());
        if (own != null && up.contains(member.node())) {
          own.members().forEach(other -> configured.add(other.node()));
        }
      }
      members.retainAll(configured);
    }
    members.addAll(repairs);
    return members;
  }

  private Set<NodeId> liveNodes() {
    Set<NodeId> up = new TreeSet<>(picture.with(NodeStatus.RUNNING));
    up.addAll(picture.with(NodeStatus.STARTING));
    picture.isolated().forEach(up::remove);
    return up;
  }

  /** A sentence if no majority is up. */
  Optional<String> describeMissingMajority() {
    return describeShortfall(liveNodes()).map(count -> "No majority is up: " + count + ".");
  }

  /**
   * "1 of 3" if these nodes are no majority. While a change of members is undecided, the newest
   * configuration of all and the newest among these nodes may both be needed.
   */
  private Optional<String> describeShortfall(Set<NodeId> up) {
    List<Collection<NodeId>> needed = new ArrayList<>();
    for (Collection<NodeId> holders : List.of(configurations.keySet(), up)) {
      configurations.values().stream()
          .filter(each -> holders.contains(each.node()))
          .max(Comparator.comparingLong(Fact.ConfigurationChanged::index))
          .ifPresent(newest -> needed.add(voters(newest)));
    }
    if (needed.isEmpty()) {
      needed.add(picture.members());
    }
    for (Collection<NodeId> voters : needed) {
      Topology present = new Topology(ImmutableSet.copyOf(voters), up, Set.of());
      if (!voters.isEmpty() && !present.hasQuorum()) {
        return Optional.of(
            present.running().size() + " of " + English.count(voters.size(), "voter"));
      }
    }
    return Optional.empty();
  }

  private static List<NodeId> voters(Fact.ConfigurationChanged configuration) {
    return configuration.members().stream()
        .filter(member -> member.type() == MemberType.VOTER)
        .map(Member::node)
        .toList();
  }

  /** A sentence if something that is still in force explains a failure at this stage. */
  Optional<String> explanation(RecoveryResult.Stage stage) {
    // A damaged node may be the only one with an entry, and must not pass it on.
    Set<NodeId> intact = liveNodes();
    intact.removeAll(damaged);
    Optional<String> missing =
        describeMissingMajority()
            .or(() ->
                describeShortfall(intact)
                    .map(count -> "No majority with intact files is up: " + count + "."));
    if (missing.isPresent()) {
      return missing;
    }
    String active =
        faults.values().stream()
            .map(Fact.FaultChanged::fault)
            .filter(kind -> !TOLERATED.contains(kind))
            .map(FaultKind::word)
            .distinct()
            .collect(Collectors.joining(", "));
    if (!active.isEmpty()) {
      return Optional.of("Faults are still active: " + active + ".");
    }
    if (stage == RecoveryResult.Stage.MEMBER_BEHIND
        && !absentMembers().isEmpty()
        && liveNodes().stream().anyMatch(picture.state()::isRecoveringAcceptor)) {
      return Optional.of("A wiped acceptor waits for members that are down or isolated.");
    }
    if (stage == RecoveryResult.Stage.MEMBER_BEHIND
        && isDisputed
        && picture.state().algorithm() == Algorithm.PAXOS) {
      return Optional.of("The replicas differ without a majority, so none sends its state.");
    }
    return stage == RecoveryResult.Stage.NO_WRITE && (levelChosen || !forced.isEmpty())
        ? Optional.of("An operator has reduced the service.")
        : Optional.empty();
  }
}
