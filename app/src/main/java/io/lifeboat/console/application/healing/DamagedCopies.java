package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand.CompareReplicas;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.RepairRecords;
import io.lifeboat.cluster.command.OperatorCommand.ScrubNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.quorum.FileVerdict;
import io.lifeboat.cluster.quorum.InjectedDamage;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.command.SurvivorPreview;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which nodes need a repair, how one can tell, and what is left when a majority needs one. */
final class DamagedCopies {
  private DamagedCopies() {}

  /** Whether the damage outlasts a restart, which rebuilds the state in memory from the log. */
  static boolean hasDamagedFiles(NodeId node, ConsoleState state) {
    FileVerdict files = state.cluster().damage().filesOf(node);
    return state.cluster().node(node).status() == NodeStatus.QUARANTINED
        || files.isDamaged()
        || hasLostFiles(node, state)
        || injectedInto(node, state).anyMatch(damage -> !damage.isInMemory());
  }

  private static boolean hasLostFiles(NodeId node, ConsoleState state) {
    return state.cluster().damage().filesOf(node).isDiskEmpty()
        || state.node(node).filter(EngineAdapters.of(state)::hasLostFiles).isPresent();
  }

  private static Stream<InjectedDamage> injectedInto(NodeId node, ConsoleState state) {
    return state.ledger().damage().stream().filter(damage -> damage.node().equals(node));
  }

  static boolean needsRepair(ObservedNode node, ConsoleState state) {
    return switch (node.status()) {
      case NEW, REMOVED -> false;
      case KILLED, STOPPED -> hasDamagedFiles(node.node(), state);
      case STARTING, RUNNING, FROZEN, QUARANTINED -> state.isDamaged(node);
    };
  }

  /**
   * The nodes in the order of their repairs. A learner or one that is down costs no vote, one with
   * damaged files may not start again, and the leader's repair costs an election.
   */
  static List<NodeId> inOrder(ConsoleState state) {
    return state.nodes().stream()
        .filter(node -> needsRepair(node, state) || state.isUnderRepair(node.node()))
        .sorted(
            Comparator.comparing((ObservedNode node) -> !state.isUnderRepair(node.node()))
                .thenComparing(node -> !state.members().learners().contains(node.node()))
                .thenComparing(ObservedNode::canParticipate)
                .thenComparing(node -> !hasDamagedFiles(node.node(), state))
                .thenComparing(node -> node.node().equals(state.service().leader())))
        .map(ObservedNode::node)
        .toList();
  }

  static Text describe(NodeId node, ConsoleState state) {
    boolean isDetected = state.detection().isDamaged(node);
    if (hasLostFiles(node, state)) {
      return Text.of(PlanMsg.SIGN_NO_FILES, node);
    }
    if (hasDamagedFiles(node, state)) {
      return Text.of(
          isDetected || state.cluster().node(node).status() == NodeStatus.QUARANTINED
              ? PlanMsg.SIGN_FILES
              : PlanMsg.SIGN_FILES_INJECTED,
          node);
    }
    return Text.of(isDetected ? PlanMsg.SIGN_STATE : PlanMsg.SIGN_STATE_INJECTED, node);
  }

  /** The check that would detect injected damage, until it has been tried. */
  static Optional<Command> findCheck(NodeId node, ConsoleState state) {
    if (state.detection().isDamaged(node) || !state.topology().running().contains(node)) {
      return Optional.empty();
    }
    return injectedInto(node, state)
        .flatMap(damage ->
            Stream.of(damage.isInMemory() ? new CompareReplicas() : new ScrubNode(node))
                .filter(
                    check -> isOffered(check, state) && isUntried(check, damage.atMicros(), state)))
        .map(Command.class::cast)
        .findFirst();
  }

  /**
   * A command that may bring a node with damaged files back without a quorum, and loses nothing.
   */
  static Optional<Command> findAttempt(NodeId node, ConsoleState state) {
    if (state.cluster().node(node).isAlive()) {
      return Optional.empty();
    }
    long damagedMicros =
        injectedInto(node, state).mapToLong(InjectedDamage::atMicros).max().orElse(0);
    boolean mayStart = !state.detection().isDamaged(node) && !hasLostFiles(node, state);
    DetectionState.RepairState repair = state.detection().repairs().get(node);
    boolean hasFailed = repair != null && repair.isOutstanding();
    return Stream.<Command>of(new StartNode(node), new RepairRecords(node), new RebuildNode(node))
        .filter(command -> command instanceof StartNode ? mayStart : !hasFailed)
        .filter(command -> CommandService.checkWithAllRights(command, state).isAllowed())
        .filter(command -> isUntried(command, damagedMicros, state))
        .findFirst();
  }

  /**
   * The intact voters, one of which should lead instead of a damaged leader. An external engine
   * sends the leader's files to every member that joins or is far behind.
   */
  static Stream<NodeId> findSuccessors(ConsoleState state) {
    NodeId leader = state.service().leader();
    return leader != null && state.run().engine().isExternal() && state.cluster().isDamaged(leader)
        ? state.topology().sourcesFor(leader).stream()
        : Stream.empty();
  }

  static boolean isOffered(Command command, ConsoleState state) {
    return NotOffered.by(state.run().engine(), state.run().deployment().placement(), command)
        .isEmpty();
  }

  private static boolean isUntried(Command command, long sinceMicros, ConsoleState state) {
    return state.commands().stream()
        .noneMatch(asked ->
            asked.command().equals(command)
                && asked.requestedAtMicros() >= sinceMicros
                && asked.outcome() != null);
  }

  /** The member with intact files that has most of the committed log. */
  static Optional<NodeId> findSurvivor(ConsoleState state) {
    return state.members().voters().stream()
        .sorted()
        .filter(node -> !hasDamagedFiles(node, state))
        .max(Comparator.comparingLong(node -> SurvivorPreview.validIndex(node, state)));
  }
}
