package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.MemberConfiguration;
import io.lifeboat.console.application.state.MembersView;
import io.lifeboat.console.application.state.MembersView.Change;
import io.lifeboat.console.application.state.MembersView.ChangeKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Updates the members of the cluster. */
final class MembersReducer {
  private MembersReducer() {}

  static MembersView initialView(List<NodeId> voters) {
    MemberConfiguration initial = MemberConfiguration.initial(voters);
    return new MembersView(initial, null, initial, Map.of(), null);
  }

  static MembersView onConfigurationChanged(MembersView before, Fact.ConfigurationChanged f) {
    Map<NodeId, MemberConfiguration> reported = new HashMap<>(before.reported());
    MemberConfiguration own = new MemberConfiguration(f.index(), f.members());
    reported.put(f.node(), own.equals(before.current()) ? before.current() : own);
    return new MembersView(
        before.current(), before.currentFrom(), before.committed(), reported, before.change());
  }

  static MembersView onNodeRemoved(MembersView before, NodeId node) {
    if (!before.reported().containsKey(node)) {
      return before;
    }
    Map<NodeId, MemberConfiguration> reported = new HashMap<>(before.reported());
    reported.remove(node);
    return new MembersView(
        before.current(), before.currentFrom(), before.committed(), reported, before.change());
  }

  /** Records that this node has committed its log up to this index, including its configuration. */
  static MembersView onCommit(MembersView before, NodeId node, long commitIndex) {
    MemberConfiguration own = before.reported().get(node);
    if (own == null || own.index() > commitIndex) {
      return before;
    }
    MemberConfiguration known = before.committed();
    return own.index() > known.index() || known.members().isEmpty()
        ? new MembersView(
            before.current(), before.currentFrom(), own, before.reported(), before.change())
        : before;
  }

  /**
   * Uses this leader's configuration, or the committed one if there is no leader. If that has no
   * quorum, a configuration with which other nodes can elect a leader applies instead.
   */
  static MembersView updateCurrent(
      MembersView before, @Nullable NodeId leader, Set<NodeId> running, Set<Link> cut) {
    MemberConfiguration own = leader == null ? null : before.reported().get(leader);
    MemberConfiguration current = own == null ? before.committed() : own;
    NodeId from = own == null ? null : leader;
    if (!new Topology(current.voters(), running, cut).hasQuorum()) {
      for (NodeId node : running) {
        MemberConfiguration other = before.reported().get(node);
        if (other != null && canElectSuccessor(before, other, leader, running, cut)) {
          current = other;
          from = node;
          break;
        }
      }
    }
    boolean same = Objects.equals(current, before.current());
    return same
        ? before
        : new MembersView(current, from, before.committed(), before.reported(), before.change());
  }

  /** Each node follows the latest configuration in its own log, committed or not (Raft §6). */
  private static boolean canElectSuccessor(
      MembersView members,
      MemberConfiguration configuration,
      @Nullable NodeId leader,
      Set<NodeId> running,
      Set<Link> cut) {
    Set<NodeId> voters = configuration.voters();
    if (configuration.index() < members.committed().index()
        || (leader != null && new Topology(voters, running, cut).canReachQuorum(leader))) {
      return false;
    }
    Set<NodeId> holders =
        running.stream()
            .filter(node -> configuration.equals(members.reported().get(node)))
            .collect(Collectors.toSet());
    return new Topology(voters, holders, cut).hasQuorum();
  }

  /**
   * Records a requested membership change. Only one is possible at a time, so another one will be
   * refused.
   */
  static MembersView onCommandRequested(MembersView before, CommandId id, Command command) {
    Change change =
        switch (command) {
          case OperatorCommand.AddNode c -> new Change(id, ChangeKind.ADD, c.node(), null);
          case OperatorCommand.RemoveNode c -> new Change(id, ChangeKind.REMOVE, c.node(), null);
          case OperatorCommand.ReplaceNode c ->
              new Change(id, ChangeKind.REPLACE, c.node(), c.with());
          default -> null;
        };
    return change == null || before.change() != null ? before : withChange(before, change);
  }

  static MembersView onCommandCompleted(MembersView before, CommandId id) {
    Change change = before.change();
    return change != null && change.command().equals(id) ? withChange(before, null) : before;
  }

  private static MembersView withChange(MembersView before, @Nullable Change change) {
    return new MembersView(
        before.current(), before.currentFrom(), before.committed(), before.reported(), change);
  }
}
