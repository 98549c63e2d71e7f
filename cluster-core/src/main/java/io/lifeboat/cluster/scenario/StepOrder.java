package io.lifeboat.cluster.scenario;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The commands of a step, once its nodes are chosen.
 *
 * @param from the chosen nodes, or one side of a partition or of links
 * @param to the other side; empty for steps without sides
 * @param nobody the target for which no node was found, or null; if it is set, there are no
 *     commands
 */
public record StepOrder(
    List<NodeId> from, List<NodeId> to, List<Command> commands, @Nullable Target nobody) {
  private static final Target EVERYBODY = new Target(List.of(Target.ByRole.ALL));

  public StepOrder {
    from = List.copyOf(from);
    to = List.copyOf(to);
    commands = List.copyOf(commands);
  }

  /** Chooses the nodes of a target. */
  @FunctionalInterface
  public interface Finder {
    /**
     * Each node at most once; empty when none is found.
     *
     * @param gone nodes that must not be chosen
     */
    List<NodeId> find(Target target, Set<NodeId> gone);
  }

  /**
   * The commands of this step. A revert step has none here; the caller reverts the earlier step's
   * faults.
   */
  public static StepOrder of(StepAction action, Finder finder) {
    return switch (action) {
      case StepAction.OnNodes on -> forEachNode(on.target(), on::command, finder);
      case StepAction.Restart restart ->
          forEachNode(
              restart.target(),
              node -> new OperatorCommand.RestartNode(node, restart.pauseMs()),
              finder);
      case StepAction.Partition cut -> partition(cut, finder);
      case StepAction.OnLinks on -> forLinks(on, finder);
      case StepAction.OnPair on -> forPair(on, finder);
      case StepAction.Revert _, StepAction.AwaitRecovery _ ->
          new StepOrder(List.of(), List.of(), List.of(), null);
      case StepAction.Fixed fixed ->
          new StepOrder(List.of(), List.of(), List.of(fixed.command()), null);
    };
  }

  private static StepOrder forEachNode(
      Target target, Function<NodeId, Command> command, Finder finder) {
    List<NodeId> nodes = finder.find(target, Set.of());
    return new StepOrder(
        nodes, List.of(), nodes.stream().map(command).toList(), nodes.isEmpty() ? target : null);
  }

  private static StepOrder partition(StepAction.Partition cut, Finder finder) {
    List<NodeId> groupA = finder.find(cut.groupA(), Set.of());
    List<NodeId> groupB = finder.find(cut.groupB(), ImmutableSet.copyOf(groupA));
    if (groupA.isEmpty() || groupB.isEmpty()) {
      return nobody(groupA.isEmpty() ? cut.groupA() : cut.groupB());
    }
    Command command =
        new NemesisCommand.PartitionNodes(
            ImmutableSet.copyOf(groupA), ImmutableSet.copyOf(groupB), cut.durationMs());
    return new StepOrder(groupA, groupB, List.of(command), null);
  }

  private static StepOrder forLinks(StepAction.OnLinks on, Finder finder) {
    Target others = on.to() == null ? EVERYBODY : on.to();
    List<NodeId> from = finder.find(on.from(), Set.of());
    List<NodeId> to =
        finder.find(others, others.isTheRest() ? ImmutableSet.copyOf(from) : Set.of());
    Set<Link> links = on.both() ? LinkShapes.between(from, to) : LinkShapes.oneWay(from, to);
    if (links.isEmpty()) {
      return nobody(from.isEmpty() || on.to() == null ? on.from() : others);
    }
    return new StepOrder(from, to, List.of(on.command().apply(links)), null);
  }

  private static StepOrder forPair(StepAction.OnPair on, Finder finder) {
    List<NodeId> from = finder.find(on.from(), Set.of());
    List<NodeId> to = finder.find(on.to(), ImmutableSet.copyOf(from));
    if (from.size() != 1 || to.size() != 1) {
      return nobody(from.isEmpty() ? on.from() : on.to());
    }
    Command command = on.command().apply(from.getFirst(), to.getFirst());
    return new StepOrder(from, to, List.of(command), null);
  }

  private static StepOrder nobody(Target target) {
    return new StepOrder(List.of(), List.of(), List.of(), target);
  }
}
