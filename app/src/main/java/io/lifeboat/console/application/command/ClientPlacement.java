package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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
  private final InjectedFault fault;
  private final PartitionNodes partition;

  private ClientPlacement(ConsoleState state, InjectedFault fault, PartitionNodes partition) {
    this.state = state;
    this.fault = fault;
    this.partition = partition;
  }

  /** Empty without a partition, and in a drill, which must be able to end the faults it began. */
  public static Optional<ClientPlacement> of(ConsoleState state) {
    for (InjectedFault fault : state.faults().reversed()) {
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
            .map(LoggedCommand::command)
            .takeWhile(command -> !(command instanceof LogbookCommand.EndDrill))
            .anyMatch(LogbookCommand.BeginDrill.class::isInstance);
  }

  private static Stream<Set<NodeId>> groups(PartitionNodes partition) {
    return Stream.of(partition.groupA(), partition.groupB());
  }

  /** Both sides, the larger one, the smaller one, and the present place if it is none of these. */
  public List<Side> sides() {
    return Stream.concat(targets().stream(), Stream.of(current())).distinct().toList();
  }

  private List<Side> targets() {
    return Stream.concat(
            Stream.of(Side.BOTH),
            groups(partition)
                .map(this::sideOf)
                .sorted(Comparator.comparingInt(side -> -side.nodes().size())))
        .toList();
  }

  /** Another fault may cut the client off from nodes of its side. */
  public Side current() {
    Side side = assigned();
    Set<NodeId> nodes = side.equals(Side.BOTH) ? state.members().all() : side.nodes();
    List<NodeId> reached =
        nodes.stream()
            .filter(node -> state.topology().isLinked(NodeId.CLIENT, node))
            .sorted()
            .toList();
    if (reached.size() == nodes.size()) {
      return side;
    }
    return new Side(
        Set.copyOf(reached),
        reached.isEmpty()
            ? Text.of(ReplicasMsg.NO_SIDE)
            : Text.of(ReplicasMsg.PART_OF_SIDE, reached));
  }

  private Side assigned() {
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
    if (side.equals(current()) || !targets().contains(side)) {
      return;
    }
    var _ =
        service
            .submit(commandFor(side))
            .outcome()
            .thenAccept(outcome -> {
              if (outcome instanceof Outcome.Ok) {
                replaced().forEach(id -> service.submit(new RevertFault(id)));
              }
            });
  }

  /** The ids of all partitions between the same nodes, wherever they put the client. */
  List<String> replaced() {
    return state.faults().stream()
        .filter(each ->
            state.commandOf(each).orElse(null) instanceof PartitionNodes other
                && split(other).equals(split(partition)))
        .map(InjectedFault::id)
        .toList();
  }

  private static Set<Set<NodeId>> split(PartitionNodes partition) {
    return groups(partition).map(group -> regroup(group, Side.BOTH)).collect(Collectors.toSet());
  }
}
