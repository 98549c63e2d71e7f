package io.lifeboat.console.application.healing;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The cluster after some steps of a plan.
 *
 * @param open the remedies that have not been applied
 * @param damaged the nodes that have not been repaired
 */
record Forecast(ConsoleState state, List<Remedy> open, List<NodeId> damaged) {

  Forecast after(Collection<Remedy> applied) {
    return new Forecast(
        state, open.stream().filter(each -> !applied.contains(each)).toList(), damaged);
  }

  Forecast afterRepair(NodeId node) {
    return new Forecast(state, open, damaged.stream().filter(each -> !each.equals(node)).toList());
  }

  /** The nodes and links as the console will show them, once all that can run has started. */
  Topology expected() {
    Topology now = state.topology();
    Set<NodeId> running = new HashSet<>(now.voters());
    running.removeAll(nodesOf(Harm.STOPS_NODES));
    running.removeIf(node -> !now.running().contains(node) && !comesBack(node));
    return new Topology(
        now.voters(),
        now.learners(),
        running,
        Sets.intersection(now.cut(), disturbedLinks()),
        Set.copyOf(damaged));
  }

  private boolean comesBack(NodeId node) {
    return !nodesOf(Harm.DISTURBS_NODES).contains(node)
        && !(damaged.contains(node) && DamagedCopies.hasDamagedFiles(node, state));
  }

  /** The nodes and links on which no fault acts. A node with damaged files may stop at any time. */
  private Topology reliable() {
    Topology topology = expected().withCutLinks(disturbedLinks());
    for (NodeId node : topology.running()) {
      if (!comesBack(node)) {
        topology = topology.withoutRunning(node);
      }
    }
    return topology;
  }

  private Set<NodeId> nodesOf(Harm harm) {
    return open.stream()
        .filter(each -> each.harm() == harm)
        .flatMap(each -> each.nodes().stream())
        .collect(Collectors.toSet());
  }

  private Set<Link> disturbedLinks() {
    return open.stream().flatMap(each -> each.links().stream()).collect(Collectors.toSet());
  }

  int availableCount() {
    return expected().availableCount(null);
  }

  boolean isServiceDisturbed() {
    return open.stream().anyMatch(each -> each.harm() == Harm.DISTURBS_SERVICE);
  }

  /** The nodes that certainly get every write. A damaged one may still vote, but is no reserve. */
  Set<NodeId> followersOfAnyLeader() {
    if (!isServed()) {
      return Set.of();
    }
    Topology expected = expected();
    Topology reliable = reliable();
    return reliable.running().stream()
        .filter(node -> !damaged.contains(node))
        .filter(node ->
            expected.running().stream()
                .filter(expected::canReachQuorum)
                .allMatch(leader -> reliable.isLinked(leader, node)))
        .collect(Collectors.toSet());
  }

  /** Whether clients are certainly served, whichever node wins an election. */
  boolean isServed() {
    Topology expected = expected();
    Topology reliable = reliable();
    return !isServiceDisturbed()
        && reliable.largestGroup(null).size() >= reliable.quorum()
        && expected.running().stream()
            .filter(node -> expected.canReachQuorum(node) && !damaged.contains(node))
            .allMatch(reliable::canReachQuorum)
        && expected.running().stream()
            .filter(expected::canReachQuorum)
            .allMatch(node -> reliable.isLinked(NodeId.CLIENT, node));
  }

  /** Whether the others serve the clients while this node is away, and it can return to them. */
  boolean canSpare(NodeId node) {
    // These engines ask every member before a node returns.
    boolean needsAll =
        state.run().algorithm() == Algorithm.PAXOS
            || EngineAdapters.of(state).refusalToAdd() != null;
    Topology others = reliable().withoutRunning(node);
    return isServed()
        && others.largestGroup(null).size() >= others.quorum()
        && open.stream()
            .filter(each -> each.harm() != Harm.NONE)
            .noneMatch(each -> needsAll || each.affects(node) || holdsUpJoining(each));
  }

  /** Repairs and comparisons wait for the nodes that are joining, so these must be able to. */
  boolean holdsUpJoining(Remedy remedy) {
    return state.nodes().stream()
        .filter(node -> Symptoms.isJoining(node) || state.members().isAdding(node.node()))
        .anyMatch(
            node -> remedy.affects(node.node()) || state.run().algorithm() == Algorithm.PAXOS);
  }

  /**
   * Few remedies that reach a goal together: those without which it fails and one more, if that is
   * enough, or else a set from which none can be left out. Empty if all together do not reach it.
   */
  Optional<List<Remedy>> findRemedies(Predicate<Forecast> goal) {
    if (goal.test(this)) {
      return Optional.of(List.of());
    }
    if (!goal.test(after(open))) {
      return Optional.empty();
    }
    List<Remedy> essential =
        open.stream().filter(each -> !goal.test(after(without(open, each)))).toList();
    if (goal.test(after(essential))) {
      return Optional.of(essential);
    }
    for (Remedy one : open) {
      if (goal.test(after(essential).after(List.of(one)))) {
        return Optional.of(
            open.stream().filter(each -> each.equals(one) || essential.contains(each)).toList());
      }
    }
    List<Remedy> needed = open;
    for (Remedy spare : open.reversed()) {
      List<Remedy> others = without(needed, spare);
      needed = goal.test(after(others)) ? others : needed;
    }
    return Optional.of(needed);
  }

  private static List<Remedy> without(List<Remedy> remedies, Remedy one) {
    return remedies.stream().filter(each -> !each.equals(one)).toList();
  }
}
