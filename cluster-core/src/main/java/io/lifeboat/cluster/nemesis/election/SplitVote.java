package io.lifeboat.cluster.nemesis.election;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.network.LinkInjection;
import io.lifeboat.cluster.network.LinkFaultRule;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import io.lifeboat.cluster.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lets two nodes stand for election at once, while no group of voters is a majority. */
public final class SplitVote extends Fault<NemesisCommand.SplitVote> {
  private static final int LEAST_NODES = 3;

  public SplitVote() {
    super(
        describe(NemesisCommand.SplitVote.class, Targets.CLUSTER, FaultKind.SPLIT_VOTE)
            .in(Family.LEADERSHIP)
            .needs(FaultCapability.ELECTION_CONTROL, FaultCapability.TERMS)
            .diagnosedAs("split-vote")
            .notDrafted());
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.SplitVote command, NodeRules rules) {
    ClusterState state = rules.state();
    NodeId leader = state.claimant();
    boolean lacksLeader = leader == null || state.effectiveStatus(leader) != NodeStatus.RUNNING;
    int processes = state.select(node -> state.node(node).hasProcess()).size();
    return rules
        .requireNodes(LEAST_NODES, Explanation.SPLIT_VOTE_NEEDS_THREE)
        .or(() ->
            NodeRules.refuseIf(lacksLeader, FailReason.NO_LEADER, Explanation.NO_LEADER_TO_SPLIT))
        .or(() ->
            NodeRules.refuseIf(
                processes < LEAST_NODES, FailReason.WRONG_STATE, Explanation.TWO_FOLLOWERS_NEEDED));
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.SplitVote command) {
    ClusterContext cluster = context.cluster;
    Optional<NodeHandle> leader = cluster.leader();
    NodeProcess process = leader.map(NodeHandle::process).orElse(null);
    if (process == null) { // it has stepped down at this moment
      return Outcomes.fail(FailReason.NO_LEADER, Explanation.NO_LEADER_TO_SPLIT);
    }
    List<List<NodeId>> groups = LinkShapes.splitVoteGroups(cluster.members(), leader.get().node());
    List<NodeHandle> candidates =
        groups.subList(1, groups.size()).stream()
            .flatMap(group -> firstEligibleCandidate(cluster, group).stream())
            .toList();
    if (candidates.size() < 2) {
      return context.refuse(Explanation.TWO_FOLLOWERS_NEEDED);
    }
    Set<Link> links = linksBetweenGroups(groups);
    var _ =
        new CutVotes(context)
            .begin(
                context.targets(),
                id ->
                    new LinkFaultRule(id, links, Set.of(MessageKind.VOTE), LinkEffect.CUT, false));
    cluster.effects.recordChange(context.id, Explanation.DID_CUT_VOTES);
    return process
        .stepDown()
        .handleAsync(
            (done, error) -> {
              if (error == null) {
                candidates.forEach(SplitVote::startElection);
              } else {
                Phrase reason = Explanation.LEADER_STAYED.of(Outcomes.reasonOf(error));
                context.faults.rollBack(context.faultId(), reason, context.id);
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

  private static Optional<NodeHandle> firstEligibleCandidate(
      ClusterContext cluster, List<NodeId> group) {
    return group.stream()
        .flatMap(node -> cluster.find(node).stream())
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

  private static final class CutVotes extends LinkInjection {
    private final ClusterContext cluster;

    CutVotes(FaultContext context) {
      super(context);
      this.cluster = context.cluster;
    }

    /** Votes between the groups were lost while two candidates had the same term. */
    @Override
    protected @Nullable Phrase evidence(LinkFaultRule.Impact impact) {
      Map<Long, List<NodeId>> byTerm =
          cluster.runningNodes().stream()
              .filter(handle -> handle.report().role() == Role.CANDIDATE)
              .collect(
                  Collectors.groupingBy(
                      handle -> handle.report().term(),
                      Collectors.mapping(NodeHandle::node, Collectors.toList())));
      return byTerm.entrySet().stream()
          .filter(term -> term.getValue().size() > 1 && impact.lost() > 0)
          .findFirst()
          .map(term ->
              Explanation.CANDIDATES_TOGETHER.of(term.getValue(), term.getKey(), impact.lost()))
          .orElse(null);
    }
  }
}
