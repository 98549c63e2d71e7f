package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;

/** Describes a forecast: the members before and after, and how many more may fail. */
final class QuorumFormatter {
  private QuorumFormatter() {}

  /** "4 of 5 left (5 before), 3 needed: quorum holds, may lose 1 more." */
  static Text describeLoss(QuorumForecast forecast) {
    return verdict(
        forecast, describeCount(forecast, FactsMsg.COUNT_LEFT, FactsMsg.COUNT_LEFT_FROM), false);
  }

  /** "5 of 5 then (4 before), 3 needed: quorum holds, may lose 2 more." */
  static Text describeRecovery(QuorumForecast forecast) {
    boolean lost = forecast.before().margin(forecast.leader()) < 0;
    return verdict(
        forecast, describeCount(forecast, FactsMsg.COUNT_AGAIN, FactsMsg.COUNT_AGAIN_FROM), lost);
  }

  private static Text describeCount(QuorumForecast forecast, FactsMsg alone, FactsMsg withBefore) {
    int before = forecast.before().availableCount(forecast.leader());
    return before == forecast.available()
        ? Text.of(alone, forecast.available(), forecast.voters())
        : Text.of(withBefore, forecast.available(), forecast.voters(), before);
  }

  private static Text verdict(QuorumForecast forecast, Text count, boolean lostBefore) {
    if (!forecast.hasQuorum()) {
      return Text.of(
          lostBefore ? FactsMsg.QUORUM_STILL_LOST : FactsMsg.QUORUM_LOST, count, forecast.quorum());
    }
    if (forecast.reserve().isQuorumSlow(forecast.after())) {
      return Text.of(FactsMsg.QUORUM_HOLDS_SLOWLY, count, forecast.quorum());
    }
    return forecast.margin() == 0
        ? Text.of(FactsMsg.QUORUM_HOLDS_BARELY, count, forecast.quorum())
        : Text.of(FactsMsg.QUORUM_HOLDS, count, forecast.quorum(), forecast.margin());
  }

  /**
   * "The quorum does not change: 5 of 5, 3 needed, can lose 2 nodes."
   *
   * @param disturbs whether a node or link may become too slow to count, so no number is promised
   */
  static Text describeUnchanged(QuorumForecast forecast, boolean disturbs) {
    Text count = Text.of(FactsMsg.COUNT_NOW, forecast.available(), forecast.voters());
    if (disturbs && forecast.margin() > 0) {
      return Text.of(FactsMsg.QUORUM_SAME_DISTURBED, count, forecast.quorum());
    }
    return Text.of(
        FactsMsg.QUORUM_SAME, count, forecast.quorum(), describeMargin(forecast.margin()));
  }

  /** Which side has the quorum, and on which side the leader and the client are. */
  static Text describePartition(QuorumForecast forecast) {
    if (forecast.majority().isEmpty()) {
      return joinSentences(
          Text.of(FactsMsg.SIDES_NONE, forecast.available(), forecast.voters(), forecast.quorum()),
          describeLeaderSide(forecast));
    }
    Text keep =
        Text.of(
            FactsMsg.SIDES_KEEP,
            Wording.of(forecast.majority()),
            forecast.majority().size(),
            forecast.voters(),
            forecast.quorum(),
            describeMargin(forecast.margin()));
    Text client =
        Text.of(
            forecast.canClientReachMajority() ? FactsMsg.SIDE_CLIENT_IN : FactsMsg.SIDE_CLIENT_OUT);
    return joinSentences(keep, describeLeaderSide(forecast), client);
  }

  private static Text describeLeaderSide(QuorumForecast forecast) {
    if (forecast.leader() == null) {
      return Text.of(FactsMsg.SIDE_NO_LEADER);
    }
    if (forecast.majority().isEmpty()) {
      return Text.of(FactsMsg.SIDE_LEADER_STRANDED, forecast.leader());
    }
    return Text.of(
        forecast.isLeaderInMajority() ? FactsMsg.SIDE_LEADER_IN : FactsMsg.SIDE_LEADER_OUT,
        forecast.leader());
  }

  /** "4 voters, quorum 3: may lose 1. After: 5 voters, quorum 3: may lose 2." */
  static Text describeVoters(QuorumForecast forecast) {
    Text before = describeVoters(forecast.before(), forecast);
    Text after = describeVoters(forecast.after(), forecast);
    Topology between = forecast.between();
    return between == null
        ? Text.of(FactsMsg.VOTERS_CHANGE, before, after)
        : Text.of(FactsMsg.VOTERS_BETWEEN, before, describeVoters(between, forecast), after);
  }

  private static Text describeVoters(Topology topology, QuorumForecast forecast) {
    NodeId leader = forecast.leader();
    int voters = topology.voters().size();
    int available = voters == 0 ? 0 : topology.availableCount(leader);
    Text count =
        available == voters
            ? Text.of(FactsMsg.VOTERS_ALL, voters)
            : Text.of(FactsMsg.VOTERS_SOME, voters, available);
    int margin = voters == 0 ? -1 : forecast.reserve().margin(topology, leader);
    return Text.of(FactsMsg.VOTERS_NOW, count, Quorum.of(voters), describeMargin(margin));
  }

  private static Text describeMargin(int margin) {
    if (margin < 0) {
      return Text.of(FactsMsg.IS_LOST);
    }
    return margin == 0 ? Text.of(FactsMsg.MAY_LOSE_NONE) : Text.of(FactsMsg.MAY_LOSE, margin);
  }
}
