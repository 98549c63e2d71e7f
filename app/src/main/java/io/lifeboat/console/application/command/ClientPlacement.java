package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.CommandView;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.FaultView;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Where the client is in the newest partition. To move it, that partition is replaced by one with
 * the same nodes and the same end, so the client's links always heal with it.
 */
public final class ClientPlacement {
  /** The nodes that the client is with. */
  public record Side(Set<NodeId> nodes, Text name) {
    public static final Side BOTH = new Side(Set.of(), Text.of(ReplicasMsg.BOTH_SIDES));
  }

  private final ConsoleState state;
  private final FaultView fault;
  private final PartitionNodes partition;

  private ClientPlacement(ConsoleState state, FaultView fault, PartitionNodes partition) {
    this.state = state;
    this.fault = fault;
    this.partition = partition;
  }

  /** Empty without a partition, and in a drill, which must be able to end the faults it began. */
  public static Optional<ClientPlacement> of(ConsoleState state) {
    for (FaultView fault : state.faults().reversed()) {
      if (fault.phase() != FaultPhase.REVERTING
          && state.commandOf(fault).orElse(null) instanceof PartitionNodes partition
          && groups(partition).noneMatch(Set.of(NodeId.CLIENT)::equals)
          && !isInDrill(state)) {
        return Optional.of(new ClientPlacement(state, fault, partition));
      }
    }
    return Optional.empty();
  }

  private static boolean isInDrill(ConsoleState state) {
    return state.ledger().hidden()
        || state.commands().reversed().stream()
            .map(CommandView::command)
            .takeWhile(command -> !(command instanceof LogbookCommand.EndDrill))
            .anyMatch(LogbookCommand.BeginDrill.class::isInstance);
  }

  private static Stream<Set<NodeId>> groups(PartitionNodes partition) {
    return Stream.of(partition.groupA(), partition.groupB());
  }

  /** Both sides, the larger one, and the smaller one. */
  public List<Side> sides() {
    return Stream.concat(
            Stream.of(Side.BOTH),
            groups(partition)
                .map(this::sideOf)
                .sorted(Comparator.comparingInt(side -> -side.nodes().size())))
        .toList();
  }

  public Side current() {
    return groups(partition)
        .filter(group -> group.contains(NodeId.CLIENT))
        .map(this::sideOf)
        .findFirst()
        .orElse(Side.BOTH);
  }

  private Side sideOf(Set<NodeId> group) {
    Set<NodeId> nodes = regroup(group, Side.BOTH);
    long voters = nodes.stream().filter(state.members().voters()::contains).count();
    ReplicasMsg name =
        voters >= state.topology().quorum() ? ReplicasMsg.MAJORITY_SIDE : ReplicasMsg.MINORITY_SIDE;
    return new Side(nodes, Text.of(name, List.copyOf(nodes)));
  }

  private static Set<NodeId> regroup(Set<NodeId> group, Side side) {
    Set<NodeId> next = new TreeSet<>(group);
    next.remove(NodeId.CLIENT);
    if (next.equals(side.nodes())) {
      next.add(NodeId.CLIENT);
    }
    return next;
  }

  /** The partition with the client on this side, for the time that is left. */
  public PartitionNodes commandFor(Side side) {
    Long end = fault.expiresAtMicros();
    return new PartitionNodes(
        regroup(partition.groupA(), side),
        regroup(partition.groupB(), side),
        end == null ? 0 : Math.max(1, (end - state.nowMicros()) / 1_000));
  }

  /** The old partition ends only once the new one is in place, so the two sides never meet. */
  public void moveTo(Side side, CommandService service) {
    if (side.equals(current()) || !sides().contains(side)) {
      return;
    }
    var _ =
        service
            .submit(commandFor(side))
            .outcome()
            .thenAccept(
                outcome -> {
                  if (outcome instanceof Outcome.Ok) {
                    service.submit(new RevertFault(fault.id()));
                  }
                });
  }
}
