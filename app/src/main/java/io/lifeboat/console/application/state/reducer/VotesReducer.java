package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import java.util.List;

/** Updates requests for votes and their responses. */
final class VotesReducer {
  private VotesReducer() {}

  static void onMessageSent(StateBuilder draft, Fact.MessageSent f) {
    VoteRound before = draft.elections.roundOf(f.from());
    draft.elections =
        ElectionsReducer.onVoteRequested(
            draft.elections, f, draft.cluster.members().voters().size(), draft.at);
    VoteRound after = draft.elections.roundOf(f.from());
    if (after != null && after.asked().size() == 1 && !after.equals(before)) {
      draft.addMark(
          after.kind() == MessageKind.POLL ? TimelineMark.Kind.POLL : TimelineMark.Kind.VOTE,
          f.from());
      detectSplitVote(draft);
    }
    updateVotes(draft, f.from());
  }

  static void endRound(StateBuilder draft, NodeId node, boolean won) {
    if (draft.elections.roundOf(node) == null) {
      return;
    }
    draft.elections = ElectionsReducer.endRound(draft.elections, node, won, draft.at);
    detectSplitVote(draft);
    updateVotes(draft, node);
  }

  private static void detectSplitVote(StateBuilder draft) {
    draft.elections =
        ElectionsReducer.detectSplitVote(draft.elections, draft.cluster.highestWonTerm());
  }

  private static void updateVotes(StateBuilder draft, NodeId node) {
    VoteRound round = draft.elections.roundOf(node);
    List<NodeId> votes = round == null ? List.of() : List.copyOf(round.granted());
    boolean shown =
        draft.nodes.find(node).map(ObservedNode::votesGranted).orElse(List.of()).equals(votes);
    if (!shown) {
      draft.nodes.update(node, card -> card.votesGranted = votes);
    }
  }

  static void onResponse(StateBuilder draft, Fact.MessageAnswered f) {
    draft.elections = ElectionsReducer.onResponse(draft.elections, f);
    detectSplitVote(draft);
    updateVotes(draft, f.from());
  }

  static void onNoResponse(StateBuilder draft, Fact.MessageUnanswered f) {
    draft.elections = ElectionsReducer.onNoResponse(draft.elections, f);
    detectSplitVote(draft);
  }
}
