package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Operator commands that have no outcome yet. A node that is stopping cannot be started and does
 * not count as stopped. Faults are not included, because they take effect whatever the node is
 * doing. Not thread-safe.
 */
final class InFlightCommands {
  private final Map<CommandId, Command> underWay = new HashMap<>();
  private final Set<CommandId> requested = new HashSet<>();

  void accept(FactRecord record) {
    switch (record.fact()) {
      case Fact.CommandRequested request -> {
        requested.add(request.id());
        underWay.put(request.id(), request.command());
      }
      case Fact.CommandCompleted done -> underWay.remove(done.id());
      default -> {
        // Other facts do not concern commands.
      }
    }
  }

  /** A command was submitted. Its facts may still come. */
  void onSubmitted(CommandId id, Command command) {
    if (!requested.contains(id)) {
      underWay.put(id, command);
    }
  }

  boolean isInFlight(CommandId id) {
    return underWay.containsKey(id);
  }

  /** Whether a step must wait for an earlier command. */
  boolean isBlocking(StepAction action) {
    if (action instanceof StepAction.Fixed(Command command)) {
      return hasConflictWith(command) || isAnyBusy(nodesOccupiedBy(command));
    }
    return action
        .sampleCommand()
        .filter(command -> isBlocking(command, action.targets().getFirst()))
        .isPresent();
  }

  private boolean isBlocking(Command command, Target target) {
    if (nodesOccupiedBy(command).isEmpty()) {
      return false;
    }
    boolean forEnded = target.selectors().stream().anyMatch(Target.DOWN::contains);
    Set<NodeId> named =
        target.selectors().stream()
            .filter(Target.Named.class::isInstance)
            .map(selector -> ((Target.Named) selector).node())
            .collect(Collectors.toSet());
    return hasConflictWith(command) || isAnyBusy(named) || (forEnded && !busyNodes().isEmpty());
  }

  private boolean isAnyBusy(Collection<NodeId> nodes) {
    return busyNodes().stream().anyMatch(nodes::contains);
  }

  /** The nodes whose kill has been submitted, and is not reported yet. */
  Set<NodeId> dyingNodes() {
    return underWay.values().stream()
        .flatMap(command ->
            command instanceof NemesisCommand.KillNode kill
                ? Stream.of(kill.node())
                : Stream.empty())
        .collect(Collectors.toSet());
  }

  /** The nodes that a command keeps busy. */
  Set<NodeId> busyNodes() {
    return underWay.values().stream()
        .flatMap(command -> nodesOccupiedBy(command).stream())
        .collect(Collectors.toSet());
  }

  /**
   * Whether a conflicting command is in progress: another membership change, or another backup
   * operation.
   */
  private boolean hasConflictWith(Command command) {
    return underWay.values().stream()
        .anyMatch(other ->
            (isMembershipChange(command) && isMembershipChange(other))
                || (isBackupCommand(command) && isBackupCommand(other)));
  }

  private static boolean isMembershipChange(Command command) {
    return command instanceof OperatorCommand.AddNode
        || command instanceof OperatorCommand.RemoveNode
        || command instanceof OperatorCommand.RecoverQuorum
        || command instanceof OperatorCommand.ReplaceNode;
  }

  private static boolean isBackupCommand(Command command) {
    return command instanceof OperatorCommand.BackUp
        || command instanceof OperatorCommand.VerifyBackup
        || command instanceof OperatorCommand.RestoreBackup;
  }

  private static List<NodeId> nodesOccupiedBy(Command command) {
    return switch (command) {
      case OperatorCommand.StartNode c -> List.of(c.node());
      case OperatorCommand.StopNode c -> List.of(c.node());
      case OperatorCommand.RestartNode c -> List.of(c.node());
      case OperatorCommand.CompactLog c -> List.of(c.node());
      case OperatorCommand.AddNode c -> List.of(c.node());
      case OperatorCommand.RemoveNode c -> List.of(c.node());
      case OperatorCommand.ReplaceNode c -> List.of(c.node(), c.with());
      case OperatorCommand.RecoverQuorum c -> List.of(c.node());
      case OperatorCommand.RebuildNode c -> List.of(c.node());
      case OperatorCommand.RepairRecords c -> List.of(c.node());
      default -> List.of();
    };
  }
}
