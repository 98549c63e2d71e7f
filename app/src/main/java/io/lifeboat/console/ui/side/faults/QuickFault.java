package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.DisturbLinks;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.console.application.command.RoleTargets;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The faults of the strip below the picture. Each finds its own target. */
public enum QuickFault {
  KILL_LEADER(FrameMsg.KILL_LEADER, FrameMsg.NEEDS_LEADER),
  DAMAGE_DATA(FrameMsg.DAMAGE_DATA, FrameMsg.NEEDS_FOLLOWER),
  OVERLOAD(FrameMsg.OVERLOAD, FrameMsg.NEEDS_LEADER),
  SPLIT_NETWORK(FrameMsg.SPLIT_NETWORK, FrameMsg.NEEDS_MINORITY),
  SLOW_LINK(FrameMsg.SLOW_LINK, FrameMsg.NEEDS_FOLLOWER);

  private static final int DELAY_MS = 300;

  private final FrameMsg label;
  private final FrameMsg missing;

  QuickFault(FrameMsg label, FrameMsg missing) {
    this.label = label;
    this.missing = missing;
  }

  String id() {
    return "quick-" + label.key();
  }

  public FrameMsg label() {
    return label;
  }

  /** Why it has no command in this state. */
  public Text unavailableReason(ConsoleState state) {
    return Text.of(state.service().leader() == null ? FrameMsg.NEEDS_LEADER : missing);
  }

  /** Its command; empty if the cluster has no target for it. */
  public Optional<Command> command(ConsoleState state, long durationMs) {
    NodeId leader = state.service().leader();
    if (leader == null) {
      return Optional.empty();
    }
    return switch (this) {
      case KILL_LEADER -> Optional.of(new KillNode(leader, durationMs));
      case SPLIT_NETWORK -> leaderInMinority(state, leader, durationMs);
      case SLOW_LINK ->
          RoleTargets.findHealthyFollower(state, leader)
              .map(node ->
                  new DisturbLinks(
                      Set.of(new Link(leader, node), new Link(node, leader)),
                      Set.of(),
                      LinkEffect.NONE.withDelay(DELAY_MS, 0, DelayShape.UNIFORM),
                      durationMs));
      case DAMAGE_DATA ->
          RoleTargets.findHealthyFollower(state, leader)
              .map(node -> NemesisCommand.ChangeState.ofSample(state.system(), node, false));
      case OVERLOAD -> Optional.of(new Overload(Overload.DEFAULT_FACTOR, durationMs));
    };
  }

  /**
   * The leader and its neighbours on the ring, so that each side is one region. Learners join the
   * majority, so that they do not connect both sides.
   */
  private static Optional<Command> leaderInMinority(
      ConsoleState state, NodeId leader, long durationMs) {
    List<NodeId> voters = new ArrayList<>(new TreeSet<>(state.members().voters()));
    int minority = voters.size() - Quorum.of(voters.size());
    if (minority == 0) {
      return Optional.empty();
    }
    Collections.rotate(voters, -voters.indexOf(leader));
    Set<NodeId> withLeader = Set.copyOf(voters.subList(0, minority));
    Set<NodeId> others = new TreeSet<>(state.members().all());
    others.removeAll(withLeader);
    return Optional.of(new PartitionNodes(withLeader, others, durationMs));
  }
}
