package io.lifeboat.cluster.refusal;

import static io.lifeboat.cluster.command.FailReason.BAD_ARGUMENT;
import static io.lifeboat.cluster.command.FailReason.NO_LEADER;
import static io.lifeboat.cluster.command.FailReason.WRONG_STATE;
import static io.lifeboat.cluster.refusal.Refusals.refuseIf;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The rules for faults on links: their ends exist, and there are enough nodes for a shape. */
record LinkRules(ClusterState state) {
  private static final int LEAST_FOR_SPLIT_VOTE = 3;

  Optional<Outcome.Fail> partition(Collection<NodeId> groupA, Collection<NodeId> groupB) {
    return refuseIf(
            groupA.isEmpty() || groupB.isEmpty() || groupA.stream().anyMatch(groupB::contains),
            BAD_ARGUMENT,
            Explanation.TWO_GROUPS_NEEDED)
        .or(() -> requireEndpoints(Stream.concat(groupA.stream(), groupB.stream())));
  }

  Optional<Outcome.Fail> bridge(NodeId bridge) {
    return new NodeRules(state)
        .requireKnown(bridge)
        .or(
            () ->
                refuseIf(
                    LinkShapes.bridge(List.copyOf(state.presentNodes()), bridge).isEmpty(),
                    BAD_ARGUMENT,
                    Explanation.BRIDGE_NEEDS_THREE));
  }

  Optional<Outcome.Fail> ring() {
    return requireNodes(LinkShapes.LEAST_FOR_RING, Explanation.RING_NEEDS_FOUR);
  }

  Optional<Outcome.Fail> splitVote() {
    NodeId leader = state.claimant();
    return requireNodes(LEAST_FOR_SPLIT_VOTE, Explanation.SPLIT_VOTE_NEEDS_THREE)
        .or(
            () ->
                refuseIf(
                    leader == null || state.effectiveStatus(leader) != NodeStatus.RUNNING,
                    NO_LEADER,
                    Explanation.NO_LEADER_TO_SPLIT))
        .or(
            () ->
                refuseIf(
                    state.select(node -> state.node(node).hasProcess()).size()
                        < LEAST_FOR_SPLIT_VOTE,
                    WRONG_STATE,
                    Explanation.TWO_FOLLOWERS_NEEDED));
  }

  Optional<Outcome.Fail> requireValid(Set<Link> links) {
    return refuseIf(links.isEmpty(), BAD_ARGUMENT, Explanation.LINK_NEEDED)
        .or(
            () ->
                requireEndpoints(links.stream().flatMap(link -> Stream.of(link.from(), link.to()))))
        .or(
            () ->
                refuseIf(
                    links.stream().anyMatch(link -> link.from().equals(link.to())),
                    BAD_ARGUMENT,
                    Explanation.NO_LINK_TO_ITSELF));
  }

  Optional<Outcome.Fail> intercept(NemesisCommand.CatchMessage command) {
    return requireEndpoints(Stream.of(command.from(), command.to()))
        .or(
            () ->
                refuseIf(
                    command.action() == MessageAction.RELEASE
                        || command.from().equals(command.to()),
                    BAD_ARGUMENT,
                    Explanation.MESSAGE_ACTIONS));
  }

  private Optional<Outcome.Fail> requireNodes(int least, Explanation otherwise) {
    return refuseIf(state.presentNodes().size() < least, BAD_ARGUMENT, otherwise);
  }

  private Optional<Outcome.Fail> requireEndpoints(Stream<NodeId> endpoints) {
    return Refusals.firstOf(
        endpoints.filter(each -> !each.isClient()).sorted().toList(),
        new NodeRules(state)::requireKnown);
  }
}
