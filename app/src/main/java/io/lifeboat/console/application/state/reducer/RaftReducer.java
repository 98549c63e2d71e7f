package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.application.state.timeline.TimelineMark;

/** Updates elections and log positions. */
final class RaftReducer {
  private RaftReducer() {}

  static void onRoleChanged(StateBuilder draft, Fact.RoleChanged f) {
    VoteRound round = draft.elections.roundOf(f.node());
    boolean wasPoll = round != null && round.kind() == MessageKind.POLL;
    boolean stillAsks = f.role() == Role.CANDIDATE && round != null && !wasPoll;
    if (!stillAsks) {
      VotesReducer.endRound(draft, f.node(), f.role() == (wasPoll ? Role.CANDIDATE : Role.LEADER));
    }
    if (f.role() != Role.LEADER) {
      onSteppedDown(draft, f.node());
    }
  }

  static void onLeaderElected(StateBuilder draft, Fact.LeaderElected f) {
    VotesReducer.endRound(draft, f.node(), true);
    draft.elections =
        ElectionsReducer.onLeaderElected(
            ElectionsReducer.clearHeartbeat(draft.elections, f.node()), f.term());
    draft.nodes.update(f.node(), card -> card.leaderBelief = f.node());
  }

  static void onLeaderReady(StateBuilder draft, Fact.LeaderReady f) {
    if (draft.run.phase() == Phase.STARTING || draft.run.phase() == Phase.BLANK) {
      draft.run = draft.run.withPhase(Phase.RUNNING);
    }
    draft.nodes.update(f.node(), card -> card.commitIndex = Math.max(card.commitIndex, f.index()));
  }

  static void onSteppedDown(StateBuilder draft, NodeId node) {
    draft.logs = LogsReducer.onLeadershipLost(draft.logs, node);
  }

  static void onNodeLevels(StateBuilder draft, Fact.NodeLevels f) {
    draft.logs = LogsReducer.onNodeLevels(draft.logs, f);
    if (f.leader() != null) {
      VotesReducer.endRound(draft, f.node(), false);
    }
    NodeViewBuilder card = draft.nodes.builderFor(f.node());
    card.leaderBelief = f.leader();
    card.commitIndex = f.commitIndex();
    card.appliedIndex = f.appliedIndex();
    card.lastLogIndex = f.lastLogIndex();
  }

  static void onLogCompacted(StateBuilder draft, Fact.LogCompacted f) {
    draft.logs = LogsReducer.onLogCompacted(draft.logs, f);
    draft.addMark(TimelineMark.Kind.COMPACTION, f.node());
  }

  static void onConfigurationChanged(StateBuilder draft, Fact.ConfigurationChanged f) {
    if (f.index() > 0) {
      draft.addMark(TimelineMark.Kind.CONFIGURATION, f.node());
    }
  }
}
