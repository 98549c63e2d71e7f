package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.MemberConfiguration;
import io.lifeboat.console.application.state.VoteRoundView;
import io.lifeboat.console.application.state.reducer.Leaders.Elected;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import java.util.Objects;

/** Updates roles, terms and log positions. */
final class RaftReducer {
  private RaftReducer() {}

  static void roleChanged(StateBuilder draft, Fact.RoleChanged f) {
    VoteRoundView round = draft.elections.roundOf(f.node());
    boolean wasPoll = round != null && round.kind() == MessageKind.POLL;
    boolean stillAsks = f.role() == Role.CANDIDATE && round != null && !wasPoll;
    if (!stillAsks) {
      VotesReducer.endRound(draft, f.node(), f.role() == (wasPoll ? Role.CANDIDATE : Role.LEADER));
    }
    if (f.role() != Role.LEADER) {
      steppedDown(draft, f.node(), f.term());
    }
    draft.nodes.change(
        f.node(),
        card -> {
          card.role = f.role();
          card.term = Math.max(card.term, f.term());
          card.ready = card.ready && f.role() == Role.LEADER;
        });
  }

  static void leaderElected(StateBuilder draft, Fact.LeaderElected f) {
    draft.elected = Elected.next(draft.elected, f.node(), f.term());
    VotesReducer.endRound(draft, f.node(), true);
    draft.elections =
        ElectionsReducer.elected(ElectionsReducer.forgotten(draft.elections, f.node()), f.term());
    draft.nodes.change(
        f.node(),
        card -> {
          card.role = Role.LEADER;
          card.term = Math.max(card.term, f.term());
          card.leaderBelief = f.node();
          card.ready = false;
        });
  }

  static void leaderReady(StateBuilder draft, Fact.LeaderReady f) {
    if (draft.run.phase() == Phase.STARTING || draft.run.phase() == Phase.BLANK) {
      draft.run = draft.run.in(Phase.RUNNING);
    }
    draft.nodes.change(
        f.node(),
        card -> {
          card.ready = card.role == Role.LEADER && card.term == f.term();
          card.commitIndex = Math.max(card.commitIndex, f.index());
        });
  }

  static void steppedDown(StateBuilder draft, NodeId node, long term) {
    draft.elected = Elected.over(draft.elected, node, term);
    draft.logs = LogsReducer.leadsNoMore(draft.logs, node);
    draft.nodes.change(node, card -> card.ready = false);
  }

  static void nodeLevels(StateBuilder draft, Fact.NodeLevels f) {
    MemberConfiguration committed = draft.members.committed();
    draft.members = MembersReducer.committed(draft.members, f.node(), f.commitIndex());
    draft.logs = LogsReducer.levels(draft.logs, f);
    int known = draft.nodes.size();
    if (f.leader() != null) {
      VotesReducer.endRound(draft, f.node(), false);
    }
    NodeCard card = draft.nodes.card(f.node());
    draft.structureChanged =
        (card.term != f.term() && draft.nodes.size() == known)
            || !Objects.equals(draft.members.committed(), committed);
    card.term = f.term();
    card.leaderBelief = f.leader();
    card.commitIndex = f.commitIndex();
    card.appliedIndex = f.appliedIndex();
    card.lastLogIndex = f.lastLogIndex();
    draft.buffers = draft.buffers.spread(draft.nodes.commitSpread(), draft.at);
    draft.trends = ClientsReducer.ofSpread(draft.trends, draft.buffers);
  }

  static void logCompacted(StateBuilder draft, Fact.LogCompacted f) {
    draft.logs = LogsReducer.compacted(draft.logs, f);
    draft.mark(TimelineMark.Kind.COMPACTION, f.node());
  }

  static void configurationChanged(StateBuilder draft, Fact.ConfigurationChanged f) {
    draft.members = MembersReducer.reported(draft.members, f);
    if (f.index() > 0) {
      draft.mark(TimelineMark.Kind.CONFIGURATION, f.node());
    }
  }
}
