package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.TargetRole;
import io.lifeboat.console.application.command.RoleTargets;
import io.lifeboat.console.application.command.RoleTargets.Targets;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A fault's targets: named nodes, or a role that is resolved on use.
 *
 * @param role null when the nodes are named
 * @param seed chooses among the nodes that match the role
 */
record TargetChoice(@Nullable TargetRole role, Set<NodeId> named, long seed) {
  public static final TargetChoice NOBODY = named(Set.of());

  public TargetChoice {
    named = Collections.unmodifiableSet(new TreeSet<>(named));
  }

  public static TargetChoice named(Collection<NodeId> nodes) {
    return new TargetChoice(null, new TreeSet<>(nodes), 0);
  }

  public static TargetChoice of(TargetRole role, long seed) {
    return new TargetChoice(role, Set.of(), seed);
  }

  /** Resolves the targets in this state, or explains why there are none. */
  Targets resolve(ConsoleState state, FaultType type) {
    return role == null
        ? new Targets(List.copyOf(named), null)
        : RoleTargets.resolve(role, state, eligibilityFilter(type, state), seed);
  }

  /** The nodes that this fault type can target. For example, running nodes cannot be started. */
  private static Predicate<ObservedNode> eligibilityFilter(FaultType type, ConsoleState state) {
    Description description = type.kind().description();
    if (description.requires(Precondition.DOWN)) {
      return node ->
          node.status() == NodeStatus.NEW
              || node.status() == NodeStatus.STOPPED
              || node.status() == NodeStatus.KILLED;
    } else if (description.requires(Precondition.FROZEN)) {
      return node -> node.status() == NodeStatus.FROZEN;
    } else if (description.requires(Precondition.ISOLATED)) {
      return state::isIsolated;
    }
    return ObservedNode::canParticipate;
  }
}
