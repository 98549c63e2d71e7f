package io.lifeboat.console.application.state;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The members of the cluster. A removed node keeps its {@link NodeView}.
 *
 * @param current the configuration that determines the quorum: the latest one in the current
 *     leader's log, which applies as soon as it is appended (§6), or the committed one without a
 *     leader. If that has no quorum, it is one with which other nodes can elect a leader
 * @param currentFrom the node that reported it, or null for the initial one
 * @param committed the latest configuration that is known to be committed
 * @param reported the latest configuration of each node
 * @param change a requested change that has no outcome yet, or null
 */
public record MembersView(
    MemberConfiguration current,
    @Nullable NodeId currentFrom,
    MemberConfiguration committed,
    Map<NodeId, MemberConfiguration> reported,
    @Nullable Change change) {

  public static final MembersView NONE =
      new MembersView(MemberConfiguration.NONE, null, MemberConfiguration.NONE, Map.of(), null);

  public MembersView {
    reported = Map.copyOf(reported);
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
  public record Change(CommandId command, ChangeKind kind, NodeId node, @Nullable NodeId with) {}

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
}
