package io.lifeboat.cluster.refusal;

import static io.lifeboat.cluster.command.FailReason.NOTHING_TO_DO;
import static io.lifeboat.cluster.command.FailReason.NO_SUCH_NODE;
import static io.lifeboat.cluster.command.FailReason.UNSAFE;
import static io.lifeboat.cluster.command.FailReason.WRONG_STATE;
import static io.lifeboat.cluster.refusal.Refusals.refuseIf;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import java.util.Optional;
import java.util.Set;

/** The rules for commands on a node's process and data. */
record NodeRules(ClusterState state) {
  Optional<Outcome.Fail> require(Precondition precondition, Arguments arguments) {
    return switch (precondition) {
      case EXISTS, FROZEN, ISOLATED -> requireKnown(arguments.node());
      case MEMBER -> requirePresent(arguments.node(), Explanation.WAS_REMOVED);
      case RUNNING, UP -> requireRunning(arguments.node());
      case ALIVE -> requireAvailable(arguments.node(), state.node(arguments.node()).isAlive());
      case DOWN -> start(arguments.node());
      case INTACT_MAJORITY, HAS_LEADER, TLS, EMBEDDED -> Optional.empty();
    };
  }

  Optional<Outcome.Fail> requireKnown(NodeId node) {
    return refuseIf(!state.nodes().containsKey(node), NO_SUCH_NODE, Explanation.NO_SUCH_NODE, node);
  }

  Optional<Outcome.Fail> requirePresent(NodeId node, Explanation otherwise) {
    return requireKnown(node)
        .or(() -> refuseIf(!state.presentNodes().contains(node), WRONG_STATE, otherwise, node));
  }

  Optional<Outcome.Fail> requireIdle(NodeId node) {
    return Optional.ofNullable(state.node(node).busyWith())
        .map(operation -> new Outcome.Fail(WRONG_STATE, operation.of(node)));
  }

  Optional<Outcome.Fail> requireAvailable(NodeId node, boolean isAvailable) {
    Explanation reason = state.node(node).with(state.effectiveStatus(node)).unavailableReason();
    return requireKnown(node).or(() -> refuseIf(!isAvailable, WRONG_STATE, reason, node));
  }

  Optional<Outcome.Fail> requireProcess(NodeId node) {
    return requireAvailable(node, state.node(node).hasProcess());
  }

  private Optional<Outcome.Fail> requireRunning(NodeId node) {
    return requireAvailable(node, isRunning(node));
  }

  private boolean isRunning(NodeId node) {
    return state.effectiveStatus(node) == NodeStatus.RUNNING;
  }

  Optional<Outcome.Fail> requireRunningAndIdle(NodeId node) {
    return requireIdle(node).or(() -> requireRunning(node));
  }

  private Optional<Outcome.Fail> start(NodeId node) {
    return requireIdle(node)
        .or(() -> requirePresent(node, Explanation.REMOVED_SO_ADD))
        .or(() -> requireAvailable(node, state.node(node).status() != NodeStatus.FROZEN))
        .or(
            () ->
                refuseIf(
                    state.node(node).isAlive(), WRONG_STATE, Explanation.ALREADY_RUNNING, node));
  }

  Optional<Outcome.Fail> rollingRestart() {
    return refuseIf(
            !state.presentNodes().stream().allMatch(this::isRunning),
            WRONG_STATE,
            Explanation.ALL_MUST_RUN)
        .or(() -> Refusals.firstOf(state.presentNodes(), this::requireIdle));
  }

  Optional<Outcome.Fail> transfer(NodeId node) {
    return requireRunning(node)
        .or(
            () ->
                refuseIf(
                    state.node(node).role() == Role.LEADER,
                    NOTHING_TO_DO,
                    Explanation.IS_LEADER,
                    node));
  }

  Optional<Outcome.Fail> repairRecords(NodeId node) {
    return requirePresent(node, Explanation.WAS_REMOVED)
        .or(
            () ->
                refuseIf(
                    state.node(node).isAlive(), WRONG_STATE, Explanation.MUST_BE_STOPPED, node))
        .or(() -> requireIdle(node));
  }

  Optional<Outcome.Fail> damageFiles(NodeId node, boolean evenIfLast) {
    return requirePresent(node, Explanation.NO_FILES_TO_DAMAGE)
        .or(
            () ->
                refuseIf(
                    state.node(node).status() == NodeStatus.STARTING,
                    WRONG_STATE,
                    Explanation.NO_FILES_TO_DAMAGE,
                    node))
        .or(() -> refuseIf(!evenIfLast && isNeeded(node), UNSAFE, Explanation.LAST_SOUND_FILES));
  }

  Optional<Outcome.Fail> deleteLog(NodeId node) {
    return requireRunningAndIdle(node)
        .or(() -> refuseIf(isNeeded(node), UNSAFE, Explanation.COPY_IS_NEEDED, node));
  }

  Optional<Outcome.Fail> damageState(NodeId node, boolean evenIfLast) {
    return requireProcess(node)
        .or(
            () ->
                refuseIf(
                    !evenIfLast && isNeeded(node), UNSAFE, Explanation.LAST_SOUND_REPLICAS, node));
  }

  private boolean isNeeded(NodeId node) {
    return !state.topology().withSuspects(Set.of(node)).hasIntactMajority();
  }
}
