package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.Inject;
import io.lifeboat.cluster.command.OperatorCommand.AddNode;
import io.lifeboat.cluster.command.OperatorCommand.CompareReplicas;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.command.OperatorCommand.RecoverQuorum;
import io.lifeboat.cluster.command.OperatorCommand.RepairRecords;
import io.lifeboat.cluster.command.OperatorCommand.RestartNode;
import io.lifeboat.cluster.command.OperatorCommand.RollingRestart;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.OperatorCommand.TransferLeadership;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;
import java.util.function.Predicate;

/** What has to end by itself before the next step, or before the cluster is healthy. */
final class Waits {
  /** The five seconds for which members must be connected, and the time to connect. */
  private static final long CONNECTING_MICROS = 8_000_000;

  private Waits() {}

  /** Empty if the command can be given now, or if waiting would not make it possible. */
  static Optional<PlanStep> before(Command command, ConsoleState state) {
    boolean needsCalm =
        command instanceof RebuildNode
            || command instanceof AddNode
            || command instanceof CompareReplicas;
    boolean needsIdleNodes = command instanceof RepairRecords || command instanceof RecoverQuorum;
    return findPendingCommand(pending -> isInTheWay(pending, command), state)
        .or(() -> needsCalm || needsIdleNodes ? findRepair(state) : Optional.empty())
        .or(() -> needsCalm ? findUnsettledNodes(state) : Optional.empty())
        .or(() ->
            command instanceof SwitchCommand || command instanceof TransferLeadership
                ? findElection(state)
                : Optional.empty())
        .or(() -> findAutomaticRepair(command, state))
        .or(() -> findFreshConnection(command, state))
        .or(() -> findNewHistory(state))
        .or(() -> isRefused(command, state) ? findWorkInProgress(state) : Optional.empty());
  }

  /** Keys are deleted through a leader, and an engine's own tools need all nodes in place. */
  static Optional<PlanStep> beforeManual(PlanStep step, ConsoleState state) {
    if (step.losesData()) {
      return findNewHistory(state);
    }
    if (!step.terminalLines().isEmpty()) {
      return atEnd(state);
    }
    boolean isToDelete = step.benefit().equals(AlarmKind.STORE_FULL.guidance());
    return findElection(state).or(() -> isToDelete ? findHeldWrites(state) : Optional.empty());
  }

  /** A delete is a write, and the gateway learns later than the console that a fault has ended. */
  private static Optional<PlanStep> findHeldWrites(ConsoleState state) {
    RequestClass delete = new RequestClass(RequestKind.WRITE, RequestPriority.NORMAL);
    boolean isHeld =
        state.service().status() == ServiceStatus.DOWN
            || state.degradation().gateway().isBreakerOpen()
            || state.degradation().treatmentOf(delete) != Treatment.FULL;
    return Optional.of(
            PlanStep.note(
                PlanMsg.WAIT_SETTLE, PlanMsg.MAY_CLEAR, Text.of(PlanMsg.SIGN_WRITES_HELD)))
        .filter(_ -> isHeld && RecoveryPlan.hasChangedRecently(state));
  }

  /** Empty if all nodes are in place under a leader. */
  static Optional<PlanStep> atEnd(ConsoleState state) {
    return findRepair(state).or(() -> findUnsettledNodes(state));
  }

  private static Optional<PlanStep> findPendingCommand(
      Predicate<Command> matters, ConsoleState state) {
    return state.commands().reversed().stream()
        .filter(asked -> asked.outcome() == null && matters.test(asked.command()))
        .findFirst()
        .map(asked ->
            PlanStep.waitFor(
                Text.of(PlanMsg.WAIT_COMMAND),
                Text.of(PlanMsg.SIGN_PENDING, CommandText.of(asked.command()).request())));
  }

  private static boolean isInTheWay(Command pending, Command next) {
    return switch (pending) {
      case RecoverQuorum _ -> true;
      case RollingRestart _ -> next instanceof StartNode;
      case RestartNode(NodeId node, _) -> next.equals(new StartNode(node));
      case RebuildNode _, RepairRecords _ -> next instanceof RebuildNode || next.equals(pending);
      default -> next.equals(pending);
    };
  }

  private static Optional<PlanStep> findRepair(ConsoleState state) {
    return state.nodes().stream()
        .map(ObservedNode::node)
        .filter(state::isUnderRepair)
        .findFirst()
        .map(node ->
            PlanStep.waitFor(
                Text.of(PlanMsg.WAIT_REPAIR, node), Text.of(HeadlineMsg.REPAIRING, node)));
  }

  /** The cluster repairs what it has found by itself, unless it has said that it cannot. */
  private static Optional<PlanStep> findAutomaticRepair(Command command, ConsoleState state) {
    if (!(command instanceof RebuildNode(NodeId node))
        || !state.switchesOn().contains(SwitchName.AUTO_REPAIR)) {
      return Optional.empty();
    }
    DetectionState detection = state.detection();
    NodeStatus status = state.cluster().node(node).status();
    DetectionState.RepairState last = detection.repairs().get(node);
    boolean isDue =
        (status == NodeStatus.QUARANTINED
                || (status == NodeStatus.RUNNING && detection.isDamaged(node)))
            && !detection.waits().containsKey(node)
            && (last == null || !last.isOutstanding());
    return Optional.of(
            PlanStep.waitFor(Text.of(PlanMsg.WAIT_REPAIR, node), Text.of(PlanMsg.SIGN_AUTOMATIC)))
        .filter(_ -> isDue);
  }

  private static Optional<PlanStep> findUnsettledNodes(ConsoleState state) {
    return findElection(state).or(() -> findJoiningNode(state));
  }

  private static Optional<PlanStep> findElection(ConsoleState state) {
    return Optional.of(
            PlanStep.waitFor(Text.of(PlanMsg.WAIT_ELECTION), Text.of(PlanMsg.SIGN_NO_LEADER)))
        .filter(_ -> state.service().leader() == null || !state.service().leaderReady());
  }

  private static Optional<PlanStep> findJoiningNode(ConsoleState state) {
    return state.nodes().stream()
        .filter(node -> Symptoms.isJoining(node) || state.members().isAdding(node.node()))
        .filter(node -> !state.isDamaged(node) && !Learners.isReadyForPromotion(node, state))
        .findFirst()
        .map(node ->
            PlanStep.waitFor(
                Text.of(PlanMsg.WAIT_JOIN, node.node()),
                Text.of(PlanMsg.SIGN_JOINING, node.node())));
  }

  /** The console's own command would try again, but a pasted line fails at once. */
  private static Optional<PlanStep> findFreshConnection(Command command, ConsoleState state) {
    if (!(command instanceof RebuildNode || command instanceof AddNode)
        || EngineAdapters.of(state).refusalToAdd() == null) {
      return Optional.empty();
    }
    long since = state.nowMicros() - CONNECTING_MICROS;
    boolean isFresh =
        since < 0
            || state.commands().reversed().stream()
                .filter(asked -> asked.updatedAtMicros() > since)
                .map(LoggedCommand::command)
                .anyMatch(given -> LoggedCommand.isMutating(given) && !(given instanceof Inject));
    return Optional.of(
            PlanStep.waitFor(Text.of(PlanMsg.WAIT_CONNECTED), Text.of(PlanMsg.SIGN_JUST_CONNECTED)))
        .filter(_ -> isFresh);
  }

  /**
   * After a recovery with an engine's own tools, the old members are shown until a leader lists the
   * new ones.
   */
  private static Optional<PlanStep> findNewHistory(ConsoleState state) {
    return state.events().reversed().stream()
        .takeWhile(event -> event.atMicros() > state.nowMicros() - CONNECTING_MICROS)
        .filter(EngineAdapters.of(state)::startsNewHistory)
        .findFirst()
        .map(event -> PlanStep.waitFor(Text.of(PlanMsg.WAIT_SETTLE), event.title()));
  }

  private static boolean isRefused(Command command, ConsoleState state) {
    return !CommandService.checkWithAllRights(command, state).isAllowed();
  }

  /** A command and a repair have time limits, but the rest ends only with a quorum. */
  private static Optional<PlanStep> findWorkInProgress(ConsoleState state) {
    return findPendingCommand(LoggedCommand::isMutating, state)
        .or(() -> findRepair(state))
        .or(() ->
            findUnsettledNodes(state)
                .or(() -> findUncommittedMembers(state))
                .filter(_ -> state.topology().hasQuorum()));
  }

  private static Optional<PlanStep> findUncommittedMembers(ConsoleState state) {
    return Optional.of(
            PlanStep.waitFor(Text.of(PlanMsg.WAIT_SETTLE), Text.of(PlanMsg.SIGN_UNCOMMITTED)))
        .filter(_ -> !state.members().current().equals(state.members().committed()));
  }
}
