package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.MemberConfiguration;
import io.lifeboat.console.application.state.VoteRoundView;
import io.lifeboat.console.application.state.reducer.LeaderResolver.ElectionWinner;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import java.util.Objects;

/** Updates roles, terms and log positions. */
final class RaftReducer {
  private RaftReducer() {}

  static void onRoleChanged(StateBuilder draft, Fact.RoleChanged f) {
    VoteRoundView round = draft.elections.roundOf(f.node());
    boolean wasPoll = round != null && round.kind() == MessageKind.POLL;
    boolean stillAsks = f.role() == Role.CANDIDATE && round != null && !wasPoll;
    if (!stillAsks) {
      VotesReducer.endRound(draft, f.node(), f.role() == (wasPoll ? Role.CANDIDATE : Role.LEADER));
    }
    if (f.role() != Role.LEADER) {
      onSteppedDown(draft, f.node(), f.term());
    }
    draft.nodes.update(
        f.node(),
        card -> {
          card.role = f.role();
          card.term = Math.max(card.term, f.term());
          card.ready = card.ready && f.role() == Role.LEADER;
        });
  }

  static void onLeaderElected(StateBuilder draft, Fact.LeaderElected f) {
    draft.elected = ElectionWinner.next(draft.elected, f.node(), f.term());
    VotesReducer.endRound(draft, f.node(), true);
    draft.elections =
        ElectionsReducer.onLeaderElected(
            ElectionsReducer.clearHeartbeat(draft.elections, f.node()), f.term());
    draft.nodes.update(
        f.node(),
        card -> {
          card.role = Role.LEADER;
          card.term = Math.max(card.term, f.term());
          card.leaderBelief = f.node();
          card.ready = false;
        });
  }

  static void onLeaderReady(StateBuilder draft, Fact.LeaderReady f) {
    if (draft.run.phase() == Phase.STARTING || draft.run.phase() == Phase.BLANK) {
      draft.run = draft.run.withPhase(Phase.RUNNING);
    }
    draft.nodes.update(
        f.node(),
        card -> {
          card.ready = card.role == Role.LEADER && card.term == f.term();
          card.commitIndex = Math.max(card.commitIndex, f.index());
        });
  }

  static void onSteppedDown(StateBuilder draft, NodeId node, long term) {
    draft.elected = ElectionWinner.over(draft.elected, node, term);
    draft.logs = LogsReducer.onLeadershipLost(draft.logs, node);
    draft.nodes.update(node, card -> card.ready = false);
  }

  static void onNodeLevels(StateBuilder draft, Fact.NodeLevels f) {
    MemberConfiguration committed = draft.members.committed();
    draft.members = MembersReducer.onCommit(draft.members, f.node(), f.commitIndex());
    draft.logs = LogsReducer.onNodeLevels(draft.logs, f);
    int known = draft.nodes.size();
    if (f.leader() != null) {
      VotesReducer.endRound(draft, f.node(), false);
    }
    NodeViewBuilder card = draft.nodes.builderFor(f.node());
    draft.structureChanged =
        (card.term != f.term() && draft.nodes.size() == known)
            || !Objects.equals(draft.members.committed(), committed);
    card.term = f.term();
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
    draft.members = MembersReducer.onConfigurationChanged(draft.members, f);
    if (f.index() > 0) {
      draft.addMark(TimelineMark.Kind.CONFIGURATION, f.node());
    }
  }
}
