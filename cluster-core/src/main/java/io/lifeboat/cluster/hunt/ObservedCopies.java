package io.lifeboat.cluster.hunt;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ScanVerdict;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What the injected faults have done to each replica, according to the facts. A replica can be
 * neither certainly correct nor certainly damaged: a later write may have replaced a wrong value.
 */
final class ObservedCopies {
  private final Set<NodeId> members = new TreeSet<>();

  /** For each node that started empty, the index that it must reach. */
  private final Map<NodeId, Long> catchingUp = new HashMap<>();

  /** The damage that is certainly present, by the id of its fault. */
  private final Map<String, Fact.FaultChanged> damage = new HashMap<>();

  private final Set<NodeId> maybeBadFiles = new HashSet<>();
  private final Set<NodeId> maybeBadState = new HashSet<>();
  private long commitIndex;

  void accept(Fact fact) {
    switch (fact) {
      case Fact.ClusterStarting f -> members.addAll(f.nodes());
      case Fact.NodeStarting f -> {
        if (members.add(f.node())) {
          catchingUp.put(f.node(), commitIndex);
        }
        forgetStateDamage(f.node());
      }
      case Fact.NodeRemoved f -> {
        members.remove(f.node());
        maybeBadFiles.remove(f.node());
        maybeBadState.remove(f.node());
        forgetDamage(f.node(), _ -> true);
      }
      case Fact.QuorumRecovered f -> {
        catchingUp.clear();
        commitIndex = 0;
        forgetDamage(f.node(), _ -> true);
      }
      case Fact.RoleChanged f when f.role() == Role.FOLLOWER || f.role() == Role.LEADER ->
          catchingUp.remove(f.node());
      case Fact.NodeLevels f -> {
        commitIndex = Math.max(commitIndex, f.commitIndex());
        catchingUp.computeIfPresent(f.node(), (_, goal) -> f.lastLogIndex() >= goal ? null : goal);
      }
      case Fact.FaultChanged f -> onFault(f);
      case Fact.NodeScrubbed f when f.verdict() != ScanVerdict.DAMAGED ->
          forgetDamage(f.node(), kind -> kind == FaultKind.FILES);
      case Fact.RepairChanged f when f.phase() == RepairPhase.COMPLETED ->
          forgetDamage(f.node(), _ -> true);
      case Fact.ReplicasAgree f -> f.nodes().forEach(this::forgetStateDamage);
      case Fact.ReplicasDiffer f ->
          members.stream()
              .filter(node -> !f.suspects().contains(node))
              .forEach(this::forgetStateDamage);
      case Fact.MessageSent f when f.message() == MessageKind.INSTALL -> onCopy(f.from(), f.to());
      // Paxos reports the states that it sends only as traffic.
      case Fact.Traffic f ->
          f.links().stream()
              .filter(link -> link.sent().getOrDefault(MessageKind.INSTALL, 0L) > 0)
              .forEach(link -> onCopy(link.from(), link.to()));
      default -> {
        // Other facts do not change a copy.
      }
    }
  }

  private void onFault(Fact.FaultChanged fault) {
    boolean verified = fault.phase() == FaultPhase.VERIFIED;
    switch (fault.fault()) {
      case DISK -> maybeBadFiles.addAll(fault.targets());
      case WIPED_DISK -> {
        if (fault.phase() == FaultPhase.RUNNING) {
          maybeBadFiles.addAll(fault.targets());
          fault.targets().forEach(node -> catchingUp.put(node, commitIndex));
        }
      }
      case FILES -> {
        maybeBadFiles.addAll(fault.targets());
        if (fault.phase() == FaultPhase.RUNNING) {
          damage.put(fault.id(), fault);
        } else if (fault.phase() == FaultPhase.FAILED) {
          damage.remove(fault.id());
        }
      }
      case STATE, WRONG_APPLY -> {
        maybeBadState.addAll(fault.targets());
        if (verified) {
          damage.put(fault.id(), fault);
        }
      }
      default -> {
        // Other faults must leave the data intact.
      }
    }
  }

  private void onCopy(NodeId from, NodeId to) {
    forgetStateDamage(to);
    if (maybeBadState.contains(from)) {
      maybeBadState.add(to);
    }
  }

  private void forgetStateDamage(NodeId node) {
    forgetDamage(node, kind -> kind != FaultKind.FILES);
  }

  private void forgetDamage(NodeId node, Predicate<FaultKind> kinds) {
    damage.values().removeIf(fault -> fault.targets().contains(node) && kinds.test(fault.fault()));
  }

  /** The nodes that were started and not removed, whether they vote or not. */
  Set<NodeId> members() {
    return ImmutableSet.copyOf(members);
  }

  /** The members that have caught up and are not certainly damaged. */
  List<NodeId> possibleCopies() {
    return members.stream()
        .filter(node -> !catchingUp.containsKey(node))
        .filter(node -> damage.values().stream().noneMatch(f -> f.targets().contains(node)))
        .toList();
  }

  /** Whether a fault may have reached the node's data, directly or in a copied state. */
  boolean mayBeDamaged(NodeId node) {
    return maybeBadFiles.contains(node) || maybeBadState.contains(node);
  }

  boolean isCorrectCopy(NodeId node) {
    return !mayBeDamaged(node) && possibleCopies().contains(node);
  }
}
