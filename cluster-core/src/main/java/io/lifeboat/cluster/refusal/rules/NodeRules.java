package io.lifeboat.cluster.refusal.rules;

import static io.lifeboat.cluster.command.FailReason.BAD_ARGUMENT;
import static io.lifeboat.cluster.command.FailReason.NOTHING_TO_DO;
import static io.lifeboat.cluster.command.FailReason.NO_SUCH_NODE;
import static io.lifeboat.cluster.command.FailReason.UNSAFE;
import static io.lifeboat.cluster.command.FailReason.WRONG_STATE;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rules for commands on a node's process, data and links. */
public record NodeRules(ClusterState state) {
  /** Whether the node has the status in which the command is meant to be used. */
  public Optional<Outcome.Fail> requireStatus(Command command) {
    return firstOf(
        CommandType.of(command).description().preconditions(),
        precondition -> require(precondition, Arguments.of(command)));
  }

  private Optional<Outcome.Fail> require(Precondition precondition, Arguments arguments) {
    return switch (precondition) {
      case EXISTS, FROZEN, ISOLATED -> requireKnown(arguments.node());
      case MEMBER -> requirePresent(arguments.node(), Explanation.WAS_REMOVED);
      case RUNNING, UP -> requireRunning(arguments.node());
      case ALIVE -> requireAvailable(arguments.node(), state.node(arguments.node()).isAlive());
      case DOWN -> start(arguments.node());
      case INTACT_MAJORITY, HAS_LEADER, TLS -> Optional.empty();
    };
  }

  public Optional<Outcome.Fail> requireKnown(NodeId node) {
    return refuseIf(!state.nodes().containsKey(node), NO_SUCH_NODE, Explanation.NO_SUCH_NODE, node);
  }

  public Optional<Outcome.Fail> requirePresent(NodeId node, Explanation otherwise) {
    return requireKnown(node)
        .or(() -> refuseIf(!state.presentNodes().contains(node), WRONG_STATE, otherwise, node));
  }

  public Optional<Outcome.Fail> requireIdle(NodeId node) {
    return Optional.ofNullable(state.node(node).busyWith())
        .map(operation -> new Outcome.Fail(WRONG_STATE, operation.of(node)));
  }

  public Optional<Outcome.Fail> requireAvailable(NodeId node, boolean isAvailable) {
    Explanation reason = state.node(node).with(state.effectiveStatus(node)).unavailableReason();
    return requireKnown(node).or(() -> refuseIf(!isAvailable, WRONG_STATE, reason, node));
  }

  public Optional<Outcome.Fail> requireProcess(NodeId node) {
    return requireAvailable(node, state.node(node).hasProcess());
  }

  private Optional<Outcome.Fail> requireRunning(NodeId node) {
    return requireAvailable(node, isRunning(node));
  }

  private boolean isRunning(NodeId node) {
    return state.effectiveStatus(node) == NodeStatus.RUNNING;
  }

  public Optional<Outcome.Fail> requireRunningAndIdle(NodeId node) {
    return requireIdle(node).or(() -> requireRunning(node));
  }

  private Optional<Outcome.Fail> start(NodeId node) {
    return requireIdle(node)
        .or(() -> requirePresent(node, Explanation.REMOVED_SO_ADD))
        .or(() -> requireAvailable(node, state.node(node).status() != NodeStatus.FROZEN))
        .or(() ->
            refuseIf(state.node(node).isAlive(), WRONG_STATE, Explanation.ALREADY_RUNNING, node));
  }

  public Optional<Outcome.Fail> rollingRestart() {
    return refuseIf(
            !state.presentNodes().stream().allMatch(this::isRunning),
            WRONG_STATE,
            Explanation.ALL_MUST_RUN)
        .or(() -> firstOf(state.presentNodes(), this::requireIdle));
  }

  public Optional<Outcome.Fail> transfer(NodeId node) {
    return requireRunning(node)
        .or(() ->
            refuseIf(
                state.node(node).role() == Role.LEADER,
                NOTHING_TO_DO,
                Explanation.IS_LEADER,
                node));
  }

  public Optional<Outcome.Fail> repairRecords(NodeId node) {
    return requirePresent(node, Explanation.WAS_REMOVED)
        .or(() ->
            refuseIf(state.node(node).isAlive(), WRONG_STATE, Explanation.MUST_BE_STOPPED, node))
        .or(() -> requireIdle(node));
  }

  public Optional<Outcome.Fail> damageFiles(NodeId node, boolean evenIfLast) {
    return requirePresent(node, Explanation.NO_FILES_TO_DAMAGE)
        .or(() ->
            refuseIf(
                state.node(node).status() == NodeStatus.STARTING,
                WRONG_STATE,
                Explanation.NO_FILES_TO_DAMAGE,
                node))
        .or(() -> refuseIf(!evenIfLast && isNeeded(node), UNSAFE, Explanation.LAST_SOUND_FILES));
  }

  public Optional<Outcome.Fail> damageState(NodeId node, boolean evenIfLast) {
    return requireProcess(node)
        .or(() ->
            refuseIf(!evenIfLast && isNeeded(node), UNSAFE, Explanation.LAST_SOUND_REPLICAS, node));
  }

  /** A majority of the copies must be intact without this node's. */
  public Optional<Outcome.Fail> requireSpareCopy(NodeId node) {
    return refuseIf(isNeeded(node), UNSAFE, Explanation.COPY_IS_NEEDED, node);
  }

  private boolean isNeeded(NodeId node) {
    return !state.topology().withSuspects(Set.of(node)).hasIntactMajority();
  }

  public Optional<Outcome.Fail> requireNodes(int least, Explanation otherwise) {
    return refuseIf(state.presentNodes().size() < least, BAD_ARGUMENT, otherwise);
  }

  /** Each must be a known node or the client. */
  public Optional<Outcome.Fail> requireEndpoints(Stream<NodeId> endpoints) {
    return firstOf(
        endpoints.filter(each -> !each.isClient()).sorted().toList(), this::requireKnown);
  }

  public Optional<Outcome.Fail> requireLinks(Set<Link> links) {
    Stream<NodeId> ends = links.stream().flatMap(link -> Stream.of(link.from(), link.to()));
    boolean hasLoop = links.stream().anyMatch(link -> link.from().equals(link.to()));
    return refuseIf(links.isEmpty(), BAD_ARGUMENT, Explanation.LINK_NEEDED)
        .or(() -> requireEndpoints(ends))
        .or(() -> refuseIf(hasLoop, BAD_ARGUMENT, Explanation.NO_LINK_TO_ITSELF));
  }

  public static Optional<Outcome.Fail> refuseIf(
      boolean condition, FailReason reason, Explanation explanation, Object... arguments) {
    return condition
        ? Optional.of(new Outcome.Fail(reason, explanation.of(arguments)))
        : Optional.empty();
  }

  static <T> Optional<Outcome.Fail> firstOf(
      Collection<T> items, Function<T, Optional<Outcome.Fail>> rule) {
    return items.stream().map(rule).flatMap(Optional::stream).findFirst();
  }
}
