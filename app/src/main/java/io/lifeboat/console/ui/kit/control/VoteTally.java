package io.lifeboat.console.ui.kit.control;

import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ElectionsState;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.LogMsg;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Describes one round of voting: the request, the answers and the result. */
public final class VoteTally {
  private VoteTally() {}

  /** "n2 asks for votes, term 5: 2 of the 3 it needs". */
  public static Text headline(VoteRound round) {
    return Text.of(
        isPreVote(round) ? LogMsg.TALLY_PRE_VOTES : LogMsg.TALLY_VOTES,
        round.candidate(),
        round.term(),
        round.granted().size(),
        round.votesNeeded());
  }

  /** "votes 2 of 3", for a small place next to the candidate. */
  public static Text shortSummary(VoteRound round) {
    // "has 5, needs 3" would look like an error.
    if (round.granted().size() > round.votesNeeded()) {
      return Text.of(
          isPreVote(round) ? LogMsg.TALLY_PRE_VOTES_SURPLUS : LogMsg.TALLY_VOTES_SURPLUS,
          round.granted().size());
    }
    return Text.of(
        isPreVote(round) ? LogMsg.TALLY_PRE_VOTES_BRIEF : LogMsg.TALLY_VOTES_BRIEF,
        round.granted().size(),
        round.votesNeeded());
  }

  /** "2 votes", where there is no room for more. */
  public static Text count(VoteRound round) {
    return Text.of(
        isPreVote(round) ? LogMsg.TALLY_PRE_COUNT : LogMsg.TALLY_COUNT, round.granted().size());
  }

  /** The count with the sign from the ring's legend, where there is no room for a word. */
  public static Text sign(VoteRound round) {
    return Text.of(LogMsg.TALLY_SIGN, round.granted().size(), isPreVote(round) ? "△" : "▲");
  }

  /** The result, or that the round is still running. */
  public static Text outcome(VoteRound round) {
    if (round.isRunning()) {
      return Text.of(round.canWin() ? LogMsg.TALLY_RUNNING : LogMsg.TALLY_CANNOT_WIN);
    }
    if (isPreVote(round)) {
      return Text.of(round.won() ? LogMsg.TALLY_STANDS : LogMsg.TALLY_STANDS_NOT);
    }
    return Text.of(round.won() ? LogMsg.TALLY_ELECTED : LogMsg.TALLY_NOT_ELECTED);
  }

  /** Groups the voters by answer: yes, no, none, pending and late. Omits empty groups. */
  public static List<Text> answers(VoteRound round) {
    List<Text> answers = new ArrayList<>();
    add(answers, LogMsg.TALLY_GRANTED, round.granted());
    add(answers, LogMsg.TALLY_REFUSED, round.refused());
    add(answers, LogMsg.TALLY_UNANSWERED, round.nodesWithoutResponse());
    if (round.isRunning()) {
      add(answers, LogMsg.TALLY_AWAITED, round.pendingNodes());
    }
    add(answers, LogMsg.TALLY_LATE_GRANTED, round.late(true));
    add(answers, LogMsg.TALLY_LATE_REFUSED, round.late(false));
    return answers;
  }

  private static void add(List<Text> answers, LogMsg key, Collection<NodeId> nodes) {
    if (!nodes.isEmpty()) {
      answers.add(Text.of(key, Wording.inRow(nodes, SiteMsg.SPACED)));
    }
  }

  public static boolean isPreVote(VoteRound round) {
    return round.kind() == MessageKind.POLL;
  }

  /**
   * The rounds of the current or last election, newest first: all votes of the latest term and
   * their candidates' last pre-votes.
   *
   * @param limit the maximum number of rounds
   */
  public static List<VoteRound> latestRounds(ElectionsState elections, int limit) {
    List<VoteRound> latest = new ArrayList<>();
    Set<List<Object>> seen = new HashSet<>();
    for (VoteRound round : elections.rounds().reversed()) {
      boolean isNew = seen.add(List.of(round.candidate(), round.kind(), round.term()));
      if (isNew && latest.size() < limit) {
        latest.add(round);
      }
    }
    return latest;
  }

  /** The candidate that this node voted for in this term, if known. */
  public static Optional<NodeId> voteOf(ElectionsState elections, NodeId node, long term) {
    return elections.rounds().reversed().stream()
        .filter(round -> !isPreVote(round) && round.term() == term)
        .filter(round -> round.granted().contains(node) || round.late(true).contains(node))
        .map(VoteRound::candidate)
        .findFirst();
  }
}
