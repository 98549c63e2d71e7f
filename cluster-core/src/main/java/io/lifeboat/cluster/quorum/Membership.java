package io.lifeboat.cluster.quorum;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The members of the cluster.
 *
 * @param current the configuration that determines the quorum: the latest one in the current
 *     leader's log, which applies as soon as it is appended (§6), or the committed one without a
 *     leader. If that has no quorum, it is one with which other nodes can elect a leader
 * @param currentFrom the node that reported it, or null for the initial one
 * @param committed the latest configuration that is known to be committed
 * @param reported the latest configuration of each node
 * @param change a requested change that has no outcome yet, or null
 */
public record Membership(
    MemberConfiguration current,
    @Nullable NodeId currentFrom,
    MemberConfiguration committed,
    Map<NodeId, MemberConfiguration> reported,
    @Nullable Change change) {
  /** The cause of what follows from a change with an external engine's own tools. */
  public static final CommandId OUTSIDE = new CommandId("outside");

  public Membership {
    reported = NodeMap.copyOf(reported);
  }

  /** The kinds of changes. */
  public enum ChangeKind {
    ADD,
    REMOVE,
    REPLACE
  }

  /**
   * A change in progress.
   *
   * @param node the node that it adds, removes or replaces
   * @param with the new node of a replacement, else null
   */
  public record Change(CommandId command, ChangeKind kind, NodeId node, @Nullable NodeId with) {
    /** The change that a command asks for, or null. */
    public static @Nullable Change of(CommandId id, Command command) {
      return switch (command) {
        case OperatorCommand.AddNode c -> new Change(id, ChangeKind.ADD, c.node(), null);
        case OperatorCommand.RemoveNode c -> new Change(id, ChangeKind.REMOVE, c.node(), null);
        case OperatorCommand.ReplaceNode c ->
            new Change(id, ChangeKind.REPLACE, c.node(), c.with());
        default -> null;
      };
    }
  }

  /** Whether the change in progress adds this node. */
  public boolean isAdding(NodeId node) {
    return change != null && node.equals(change.kind == ChangeKind.ADD ? change.node : change.with);
  }

  public Set<NodeId> voters() {
    return current.voters();
  }

  /** All members, voting or not. */
  public Set<NodeId> all() {
    return current.members().stream()
        .map(Member::node)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  public Set<NodeId> learners() {
    return current.learners();
  }

  public boolean isMember(NodeId node) {
    return current.contains(node);
  }

  /** Whether a change was requested or is not committed yet, or a learner is catching up. */
  public boolean isChanging() {
    return change != null || !current.equals(committed) || !current.learners().isEmpty();
  }

  // Changes

  /** Members that all have this committed configuration. */
  public static Membership of(MemberConfiguration configuration) {
    return new Membership(configuration, null, configuration, Map.of(), null);
  }

  public Membership withReport(NodeId node, MemberConfiguration own) {
    return new Membership(
        current, currentFrom, committed, NodeMap.copyOf(reported).with(node, own), change);
  }

  public Membership withoutReportOf(NodeId node) {
    return new Membership(
        current, currentFrom, committed, NodeMap.copyOf(reported).without(node), change);
  }

  /** This node has committed its log up to this index, which may include its configuration. */
  public Membership withCommit(NodeId node, long commitIndex) {
    MemberConfiguration own = reported.get(node);
    return own != null
            && own.index() <= commitIndex
            && (own.index() > committed.index() || committed.members().isEmpty())
        ? new Membership(current, currentFrom, own, reported, change)
        : this;
  }

  public Membership withChange(@Nullable Change next) {
    return new Membership(current, currentFrom, committed, reported, next);
  }

  /** Chooses the {@link #current} configuration. */
  public Membership resolve(@Nullable NodeId leader, Set<NodeId> running, Set<Link> cut) {
    MemberConfiguration own = leader == null ? null : reported.get(leader);
    MemberConfiguration expected = own == null ? committed : own;
    if (!new Topology(expected.voters(), running, cut).hasQuorum()) {
      for (NodeId node : running) {
        MemberConfiguration other = reported.get(node);
        if (other != null && canElectSuccessor(other, leader, running, cut)) {
          return withCurrent(other, node);
        }
      }
    }
    return withCurrent(expected, own == null ? null : leader);
  }

  private Membership withCurrent(MemberConfiguration next, @Nullable NodeId from) {
    return next.equals(current) ? this : new Membership(next, from, committed, reported, change);
  }

  /** Each node follows the latest configuration in its own log, committed or not (Raft §6). */
  private boolean canElectSuccessor(
      MemberConfiguration configuration,
      @Nullable NodeId leader,
      Set<NodeId> running,
      Set<Link> cut) {
    Set<NodeId> voters = configuration.voters();
    if (configuration.index() < committed.index()
        || (leader != null && new Topology(voters, running, cut).canReachQuorum(leader))) {
      return false;
    }
    Set<NodeId> holders =
        running.stream()
            .filter(node -> configuration.equals(reported.get(node)))
            .collect(Collectors.toSet());
    return new Topology(voters, holders, cut).hasQuorum();
  }
}
