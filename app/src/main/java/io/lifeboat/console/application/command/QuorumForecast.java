package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Reserve;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The quorum after a command, computed from the running and connected nodes. It does not predict
 * what Raft will do or when.
 *
 * @param before the state before the command
 * @param between the state after the first of two changes, or null when there is only one
 * @param after the state after the command
 * @param leader the current leader, or null
 * @param reserve the nodes and links that are slow now
 * @param isKnown whether it is known which members respond; if not, there may be no majority
 *     although there seems to be one
 */
public record QuorumForecast(
    Topology before,
    @Nullable Topology between,
    Topology after,
    @Nullable NodeId leader,
    Reserve reserve,
    boolean isKnown) {

  public static QuorumForecast of(Command command, ConsoleState state) {
    return of(List.of(command), state);
  }

  /** The forecast for several commands together. */
  static QuorumForecast of(List<Command> commands, ConsoleState state) {
    Topology before = state.topology();
    Topology between = null;
    Topology after = before;
    for (Command command : commands) {
      if (command instanceof OperatorCommand.ReplaceNode replace) {
        between = after.withMember(replace.with());
      }
      after = QuorumChange.of(command, after, state).after();
    }
    NodeId leader = state.service().leader();
    boolean known = !state.ledger().hidden() || (leader != null && state.service().marginKnown());
    return new QuorumForecast(before, between, after, leader, Reserve.of(state), known);
  }

  public int voters() {
    return after.voters().size();
  }

  public int quorum() {
    return after.quorum();
  }

  /** How many members could then work together. */
  public int available() {
    return after.availableCount(leader);
  }

  public int margin() {
    return reserve.margin(after, leader);
  }

  public boolean hasQuorum() {
    return after.hasQuorum();
  }

  /** The members with the quorum; empty when there is none. */
  public Set<NodeId> majority() {
    return hasQuorum() ? after.workingGroup(leader) : Set.of();
  }

  /** Whether members that the leader does not reach could form a second quorum. */
  boolean isContested() {
    NodeId leads = leader;
    return leads != null
        && after.canReachQuorum(leads)
        && after.running().stream()
            .anyMatch(
                node -> !after.reachableFrom(leads).contains(node) && after.canReachQuorum(node));
  }

  /** Whether the leader would be among the members with the quorum. */
  public boolean isLeaderInMajority() {
    return leader != null && majority().contains(leader);
  }

  /** Whether the client could reach a member with the quorum. */
  public boolean canClientReachMajority() {
    return majority().stream().anyMatch(node -> after.isLinked(node, NodeId.CLIENT));
  }
}
