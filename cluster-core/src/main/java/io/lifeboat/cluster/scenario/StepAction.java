package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The action of a step, before its nodes are chosen. */
public sealed interface StepAction {
  /** The targets that are chosen when the step runs. */
  default List<Target> targets() {
    return switch (this) {
      case OnNodes on -> List.of(on.target());

      case Restart restart -> List.of(restart.target());
      case Partition cut -> List.of(cut.groupA(), cut.groupB());
      case OnLinks on -> on.to() == null ? List.of(on.from()) : List.of(on.from(), on.to());
      case OnPair on -> List.of(on.from(), on.to());
      case Revert _, AwaitRecovery _, Fixed _ -> List.of();
    };
  }

  /** Its command for arbitrary nodes, for questions that come before the nodes are chosen. */
  default Optional<Command> sampleCommand() {
    AtomicInteger number = new AtomicInteger();
    return StepOrder.of(this, (_, _) -> List.of(NodeId.of(number.incrementAndGet())))
        .commands()
        .stream()
        .findFirst();
  }

  /** One command for each chosen node. */
  record OnNodes(CommandType kind, Target target, Arguments arguments) implements StepAction {
    public Command command(NodeId node) {
      return kind.create(arguments.with(Arguments.NODE, node));
    }
  }

  /** Stops each chosen node and starts it again {@code pauseMs} later. */
  record Restart(Target target, long pauseMs) implements StepAction {}

  /** Cuts the links between two groups. */
  record Partition(Target groupA, Target groupB, long durationMs) implements StepAction {}

  /**
   * One command for the links from one group to the other, and for the opposite direction if {@code
   * both} is set.
   *
   * @param to null for every running node
   */
  record OnLinks(
      Target from, @Nullable Target to, boolean both, Function<Set<Link>, Command> command)
      implements StepAction {}

  /** One command for two nodes, or for a node and the client. */
  record OnPair(Target from, Target to, BiFunction<NodeId, NodeId, Command> command)
      implements StepAction {}

  /** Reverts the faults of an earlier step, given by its number from 1. */
  record Revert(int step) implements StepAction {}

  /** Waits until the cluster has recovered, as {@link Check.Recovers} requires at the end. */
  record AwaitRecovery(long limitMs) implements StepAction {}

  /** A command without a target. */
  record Fixed(Command command) implements StepAction {}
}
