package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.VoteRoundView;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import java.util.List;

/** Updates requests for votes and their responses. */
final class VotesReducer {
  private VotesReducer() {}

  static void messageSent(StateBuilder draft, Fact.MessageSent f) {
    VoteRoundView before = draft.elections.roundOf(f.from());
    draft.elections =
        ElectionsReducer.asked(draft.elections, f, draft.members.voters().size(), draft.at);
    VoteRoundView after = draft.elections.roundOf(f.from());
    if (after != null && after.asked().size() == 1 && !after.equals(before)) {
      draft.mark(
          after.kind() == MessageKind.POLL ? TimelineMark.Kind.POLL : TimelineMark.Kind.VOTE,
          f.from());
      judgeVotes(draft);
    }
    showVotes(draft, f.from());
  }

  static void endRound(StateBuilder draft, NodeId node, boolean won) {
    if (draft.elections.roundOf(node) == null) {
      return;
    }
    draft.elections = ElectionsReducer.ended(draft.elections, node, won, draft.at);
    judgeVotes(draft);
    showVotes(draft, node);
  }

  private static void judgeVotes(StateBuilder draft) {
    draft.elections =
        ElectionsReducer.judged(
            draft.elections,
            draft.elected == null ? 0 : draft.elected.term(),
            draft.at,
            draft.sequence);
  }

  private static void showVotes(StateBuilder draft, NodeId node) {
    VoteRoundView round = draft.elections.roundOf(node);
    List<NodeId> votes = round == null ? List.of() : List.copyOf(round.granted());
    boolean shown =
        draft.nodes.find(node).map(NodeView::votesGranted).orElse(List.of()).equals(votes);
    if (!shown) {
      draft.nodes.change(node, card -> card.votesGranted = votes);
    }
  }

  static void answered(StateBuilder draft, Fact.MessageAnswered f) {
    draft.elections = ElectionsReducer.answered(draft.elections, f);
    judgeVotes(draft);
    showVotes(draft, f.from());
  }

  static void unanswered(StateBuilder draft, Fact.MessageUnanswered f) {
    draft.elections = ElectionsReducer.unanswered(draft.elections, f);
    judgeVotes(draft);
  }
}
