package io.lifeboat.console.application.command;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TargetRole;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a role to node names, because commands contain only names. The same role, state and seed
 * give the same nodes, so the preview and the command agree.
 */
public final class RoleTargets {
  private static final KeysByName<TargetRole> NAMES =
      KeysByName.of(TargetRole.class, FactsMsg.class, "target-*");

  private RoleTargets() {}

  /**
   * The current nodes of a role.
   *
   * @param nodes ordered by number
   * @param reason why there are none, or null
   */
  public record Targets(List<NodeId> nodes, @Nullable Text reason) {
    public Targets {
      nodes = List.copyOf(nodes);
    }

    public boolean isEmpty() {
      return nodes.isEmpty();
    }
  }

  public static Text name(TargetRole role) {
    return NAMES.text(role);
  }

  /**
   * The nodes of a role, chosen among suitable ones. For example, nodes to start are not chosen
   * among running ones.
   */
  public static Targets resolve(
      TargetRole role, ConsoleState state, Predicate<ObservedNode> canBeMeant, long seed) {
    TargetRole.View cluster =
        new TargetRole.View(
            state.nodes().stream().filter(canBeMeant).map(ObservedNode::node).sorted().toList(),
            state.topology().voters(),
            state.service().leader());
    List<NodeId> nodes = role.choose(cluster, new Random(seed));
    return new Targets(nodes, nodes.isEmpty() ? whyNone(role, cluster) : null);
  }

  /** The last follower that has no problem yet. */
  public static Optional<NodeId> findHealthyFollower(ConsoleState state, NodeId leader) {
    return state.nodes().reversed().stream()
        .filter(node ->
            node.isAvailable()
                && state.topology().isLinked(leader, node.node())
                && !state.detection().isDamaged(node.node()))
        .map(ObservedNode::node)
        .filter(node -> !node.equals(leader) && state.links().link(leader, node).isHealthy())
        .filter(node ->
            state.ledger().damage().stream().noneMatch(damage -> damage.node().equals(node)))
        .findFirst();
  }

  private static Text whyNone(TargetRole role, TargetRole.View cluster) {
    if (cluster.candidates().isEmpty()) {
      return Text.of(FactsMsg.TARGET_NOBODY);
    }
    NodeId leader = cluster.leader();
    int voting = cluster.voting().size();
    return switch (role) {
      case ONE, ALL -> Text.of(FactsMsg.TARGET_NOBODY);
      case MINORITY ->
          cluster.minority() == 0
              ? Text.of(FactsMsg.TARGET_NO_MINORITY, cluster.voters().size())
              : Text.of(FactsMsg.TARGET_TOO_FEW, cluster.minority(), voting);
      case MAJORITY -> Text.of(FactsMsg.TARGET_TOO_FEW, cluster.majority(), voting);
      case LEADER ->
          leader == null
              ? Text.of(FactsMsg.CANNOT_NO_LEADER)
              : Text.of(FactsMsg.TARGET_NOT_THE_LEADER, leader);
      case FOLLOWERS ->
          Text.of(leader == null ? FactsMsg.CANNOT_NO_LEADER : FactsMsg.TARGET_NO_FOLLOWER);
    };
  }
}
