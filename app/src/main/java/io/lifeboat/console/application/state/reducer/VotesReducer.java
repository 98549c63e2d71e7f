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

  static void onMessageSent(StateBuilder builder, Fact.MessageSent f) {
    VoteRound before = builder.elections.roundOf(f.from());
    builder.elections =
        ElectionsReducer.onVoteRequested(
            builder.elections, f, builder.cluster.members().voters().size(), builder.at);
    VoteRound after = builder.elections.roundOf(f.from());
    if (after != null && after.asked().size() == 1 && !after.equals(before)) {
      builder.addMark(
          after.kind() == MessageKind.POLL ? TimelineMark.Kind.POLL : TimelineMark.Kind.VOTE,
          f.from());
      detectSplitVote(builder);
    }
    updateVotes(builder, f.from());
  }

  static void endRound(StateBuilder builder, NodeId node, boolean won) {
    if (builder.elections.roundOf(node) == null) {
      return;
    }
    builder.elections = ElectionsReducer.endRound(builder.elections, node, won, builder.at);
    detectSplitVote(builder);
    updateVotes(builder, node);
  }

  private static void detectSplitVote(StateBuilder builder) {
    builder.elections =
        ElectionsReducer.detectSplitVote(builder.elections, builder.cluster.highestWonTerm());
  }

  private static void updateVotes(StateBuilder builder, NodeId node) {
    VoteRound round = builder.elections.roundOf(node);
    List<NodeId> votes = round == null ? List.of() : List.copyOf(round.granted());
    boolean shown =
        builder.nodes.find(node).map(ObservedNode::votesGranted).orElse(List.of()).equals(votes);
    if (!shown) {
      builder.nodes.update(node, card -> card.votesGranted = votes);
    }
  }

  static void onResponse(StateBuilder builder, Fact.MessageAnswered f) {
    builder.elections = ElectionsReducer.onResponse(builder.elections, f);
    detectSplitVote(builder);
    updateVotes(builder, f.from());
  }

  static void onNoResponse(StateBuilder builder, Fact.MessageUnanswered f) {
    builder.elections = ElectionsReducer.onNoResponse(builder.elections, f);
    detectSplitVote(builder);
  }
}
