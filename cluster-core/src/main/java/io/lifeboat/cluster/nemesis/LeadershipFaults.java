package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.nemesis.FaultLifecycle.Injection;
import io.lifeboat.cluster.network.LinkFaultRule;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Faults that change the leader without touching processes. Runs on the conductor's thread. */
public record LeadershipFaults(ClusterContext context, FaultLifecycle faults, LinkFaults links) {

  public CompletableFuture<Outcome> stepDown(CommandId id, NodeHandle handle) {
    return injectOneShot(
        id, FaultKind.STEP_DOWN, handle, NodeProcess::stepDown, Explanation.STEPPED_DOWN);
  }

  public CompletableFuture<Outcome> forceElection(CommandId id, NodeHandle handle) {
    return injectOneShot(
        id,
        FaultKind.FORCE_ELECTION,
        handle,
        NodeProcess::startElection,
        Explanation.BECAME_CANDIDATE);
  }

  /** A fault that ends as soon as it has taken effect. */
  private CompletableFuture<Outcome> injectOneShot(
      CommandId id,
      FaultKind kind,
      NodeHandle handle,
      Function<NodeProcess, CompletableFuture<Void>> act,
      Explanation evidence) {
    NodeProcess process = handle.requireProcess();
    ActiveFault fault = faults.begin(kind, handle.node(), id, 0, Injection.IRREVERSIBLE);
    return act.apply(process)
        .handleAsync(
            (done, error) -> {
              if (error == null) {
                faults.markDone(fault, evidence.of(handle.node()));
              } else {
                faults.markFailed(fault.id(), Outcomes.reasonOf(error), id);
              }
              return Outcomes.ofError(error);
            },
            context::run);
  }

  // Split vote

  public CompletableFuture<Outcome> splitVote(CommandId id, long durationMs) {
    List<NodeId> voters = context.members();
    Optional<NodeHandle> leader = context.leader();
    NodeProcess process = leader.map(NodeHandle::process).orElse(null);
    if (process == null) { // it has stepped down at this moment
      return Outcomes.fail(FailReason.NO_LEADER, Explanation.NO_LEADER_TO_SPLIT);
    }
    List<List<NodeId>> groups = LinkShapes.splitVoteGroups(voters, leader.get().node());
    List<NodeHandle> candidates =
        groups.subList(1, groups.size()).stream()
            .flatMap(group -> firstEligibleCandidate(group).stream())
            .toList();
    if (candidates.size() < 2) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.TWO_FOLLOWERS_NEEDED);
    }
    ActiveFault fault =
        links.cutVotes(id, linksBetweenGroups(groups), voters, durationMs, this::splitVoteEvidence);
    context.effects.recordChange(id, Explanation.DID_CUT_VOTES);
    return process
        .stepDown()
        .handleAsync(
            (done, error) -> {
              if (error == null) {
                candidates.forEach(LeadershipFaults::startElection);
              } else {
                faults.rollBack(
                    fault.id(), Explanation.LEADER_STAYED.of(Outcomes.reasonOf(error)), id);
              }
              return Outcomes.ofError(error);
            },
            context::run);
  }

  private static void startElection(NodeHandle handle) {
    NodeProcess process = handle.process();
    if (process != null) {
      process.startElection(); // the node's role shows whether it became a candidate
    }
  }

  private Optional<NodeHandle> firstEligibleCandidate(List<NodeId> group) {
    return group.stream()
        .flatMap(node -> context.find(node).stream())
        .filter(handle -> handle.process() != null && canStartElection(handle.report().role()))
        .findFirst();
  }

  private static boolean canStartElection(Role role) {
    return role == Role.FOLLOWER || role == Role.CANDIDATE;
  }

  private static Set<Link> linksBetweenGroups(List<List<NodeId>> groups) {
    Set<Link> links = new HashSet<>();
    for (List<NodeId> one : groups) {
      for (List<NodeId> other : groups) {
        if (!one.equals(other)) {
          links.addAll(LinkShapes.between(one, other));
        }
      }
    }
    return links;
  }

  /** The evidence: votes between the groups were lost while two candidates had the same term. */
  private @Nullable Phrase splitVoteEvidence(LinkFaultRule.Impact impact) {
    Map<Long, List<NodeId>> byTerm =
        context.runningNodes().stream()
            .filter(handle -> handle.report().role() == Role.CANDIDATE)
            .collect(
                Collectors.groupingBy(
                    handle -> handle.report().term(),
                    Collectors.mapping(NodeHandle::node, Collectors.toList())));
    return byTerm.entrySet().stream()
        .filter(term -> term.getValue().size() > 1 && impact.lost() > 0)
        .findFirst()
        .map(
            term ->
                Explanation.CANDIDATES_TOGETHER.of(term.getValue(), term.getKey(), impact.lost()))
        .orElse(null);
  }

  // Flapping

  public CompletableFuture<Outcome> flap(CommandId id, long periodMs, long durationMs) {
    if (!faults.faultsOfKind(FaultKind.FLAP_LEADER).isEmpty()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.ALREADY_FLAPPING);
    }
    ActiveFault fault =
        faults.register(
            FaultKind.FLAP_LEADER, context.members(), id, durationMs, Injection.IRREVERSIBLE);
    faults.markRunning(fault);
    flap(fault, periodMs, 0);
    return Outcomes.ok();
  }

  private void flap(ActiveFault fault, long periodMs, int times) {
    if (!faults.isRunning(fault.id())) {
      return;
    }
    if (times >= 2) {
      faults.markVerified(fault.id(), Explanation.LEADERS_STEPPED_DOWN.of(times));
    }
    Optional<NodeProcess> leader = context.leader().map(NodeHandle::process);
    if (leader.isEmpty()) {
      context.schedule(periodMs, () -> flap(fault, periodMs, times));
      return;
    }
    leader
        .get()
        .stepDown()
        .whenComplete(
            (done, error) ->
                context.schedule(
                    periodMs, () -> flap(fault, periodMs, error == null ? times + 1 : times)));
  }
}
