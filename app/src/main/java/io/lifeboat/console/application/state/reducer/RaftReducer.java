package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.ObservedNode.Indexes;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.application.state.timeline.TimelineMark;

/** Updates elections and log positions. */
final class RaftReducer {
  private RaftReducer() {}

  static void onRoleChanged(StateBuilder builder, Fact.RoleChanged f) {
    VoteRound round = builder.elections.roundOf(f.node());
    boolean wasPoll = round != null && round.kind() == MessageKind.POLL;
    boolean stillAsks = f.role() == Role.CANDIDATE && round != null && !wasPoll;
    if (!stillAsks) {
      VotesReducer.endRound(
          builder, f.node(), f.role() == (wasPoll ? Role.CANDIDATE : Role.LEADER));
    }
    if (f.role() != Role.LEADER) {
      onSteppedDown(builder, f.node());
    }
  }

  static void onLeaderElected(StateBuilder builder, Fact.LeaderElected f) {
    VotesReducer.endRound(builder, f.node(), true);
    new TimersReducer(builder).onLeaderElected(f.node(), f.term());
    builder.elections =
        ElectionsReducer.onLeaderElected(
            ElectionsReducer.clearHeartbeat(builder.elections, f.node()), f.term());
    builder.nodes.update(f.node(), card -> card.leaderBelief = f.node());
  }

  static void onLeaderReady(StateBuilder builder, Fact.LeaderReady f) {
    if (builder.run.phase() == Phase.STARTING || builder.run.phase() == Phase.BLANK) {
      builder.run = builder.run.withPhase(Phase.RUNNING);
    }
    builder.nodes.update(
        f.node(), card -> card.indexes = card.indexes.withCommitAtLeast(f.index()));
  }

  static void onSteppedDown(StateBuilder builder, NodeId node) {
    builder.logs = LogsReducer.onLeadershipLost(builder.logs, node);
  }

  static void onNodeLevels(StateBuilder builder, Fact.NodeLevels f) {
    builder.logs = LogsReducer.onNodeLevels(builder.logs, f);
    if (f.leader() != null) {
      VotesReducer.endRound(builder, f.node(), false);
    }
    NodeViewBuilder card = builder.nodes.builderFor(f.node());
    card.leaderBelief = f.leader();
    card.indexes = new Indexes(f.commitIndex(), f.appliedIndex(), f.lastLogIndex());
  }

  static void onLogCompacted(StateBuilder builder, Fact.LogCompacted f) {
    builder.logs = LogsReducer.onLogCompacted(builder.logs, f);
    builder.addMark(TimelineMark.Kind.COMPACTION, f.node());
  }
}
