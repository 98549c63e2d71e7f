package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;

/** Describes a forecast: the members before and after, and how many more may fail. */
final class QuorumFormatter {
  private QuorumFormatter() {}

  /** "4 of 5 left (5 before), 3 needed: quorum holds, may lose 1 more." */
  static Text describeLoss(QuorumForecast f) {
    return verdict(f, describeCount(f, FactsMsg.COUNT_LEFT, FactsMsg.COUNT_LEFT_FROM), false);
  }

  /** "5 of 5 then (4 before), 3 needed: quorum holds, may lose 2 more." */
  static Text describeRecovery(QuorumForecast f) {
    boolean lost = f.before().margin(f.leader()) < 0;
    return verdict(f, describeCount(f, FactsMsg.COUNT_AGAIN, FactsMsg.COUNT_AGAIN_FROM), lost);
  }

  private static Text describeCount(QuorumForecast f, FactsMsg alone, FactsMsg withBefore) {
    int before = f.before().availableCount(f.leader());
    return before == f.available()
        ? Text.of(alone, f.available(), f.voters())
        : Text.of(withBefore, f.available(), f.voters(), before);
  }

  private static Text verdict(QuorumForecast f, Text count, boolean lostBefore) {
    if (!f.hasQuorum()) {
      return Text.of(
          lostBefore ? FactsMsg.QUORUM_STILL_LOST : FactsMsg.QUORUM_LOST, count, f.quorum());
    }
    return f.margin() == 0
        ? Text.of(FactsMsg.QUORUM_HOLDS_BARELY, count, f.quorum())
        : Text.of(FactsMsg.QUORUM_HOLDS, count, f.quorum(), f.margin());
  }

  /** "The quorum is not touched: 5 of 5, 3 needed, may lose 2." */
  static Text describeUnchanged(QuorumForecast f) {
    Text count = Text.of(FactsMsg.COUNT_NOW, f.available(), f.voters());
    return Text.of(FactsMsg.QUORUM_SAME, count, f.quorum(), describeMargin(f.margin()));
  }

  /** Which side has the quorum, and on which side the leader and the client are. */
  static Text describePartition(QuorumForecast f) {
    if (f.majority().isEmpty()) {
      return joinSentences(
          Text.of(FactsMsg.SIDES_NONE, f.available(), f.voters(), f.quorum()),
          describeLeaderSide(f));
    }
    Text keep =
        Text.of(
            FactsMsg.SIDES_KEEP,
            Wording.of(f.majority()),
            f.majority().size(),
            f.voters(),
            f.quorum(),
            describeMargin(Quorum.margin(f.voters(), f.majority().size())));
    Text client =
        Text.of(f.canClientReachMajority() ? FactsMsg.SIDE_CLIENT_IN : FactsMsg.SIDE_CLIENT_OUT);
    return joinSentences(keep, describeLeaderSide(f), client);
  }

  private static Text describeLeaderSide(QuorumForecast f) {
    if (f.leader() == null) {
      return Text.of(FactsMsg.SIDE_NO_LEADER);
    }
    if (f.majority().isEmpty()) {
      return Text.of(FactsMsg.SIDE_LEADER_STRANDED, f.leader());
    }
    return Text.of(
        f.isLeaderInMajority() ? FactsMsg.SIDE_LEADER_IN : FactsMsg.SIDE_LEADER_OUT, f.leader());
  }

  /** "4 voters, quorum 3: may lose 1. After: 5 voters, quorum 3: may lose 2." */
  static Text describeVoters(QuorumForecast f) {
    Text before = describeVoters(f.before(), f.leader());
    Text after = describeVoters(f.after(), f.leader());
    Topology between = f.between();
    return between == null
        ? Text.of(FactsMsg.VOTERS_CHANGE, before, after)
        : Text.of(FactsMsg.VOTERS_BETWEEN, before, describeVoters(between, f.leader()), after);
  }

  private static Text describeVoters(Topology topology, @Nullable NodeId leader) {
    int voters = topology.voters().size();
    int available = voters == 0 ? 0 : topology.availableCount(leader);
    Text count =
        available == voters
            ? Text.of(FactsMsg.VOTERS_ALL, voters)
            : Text.of(FactsMsg.VOTERS_SOME, voters, available);
    int quorum = Quorum.of(voters);
    return Text.of(FactsMsg.VOTERS_NOW, count, quorum, describeMargin(available - quorum));
  }

  private static Text describeMargin(int margin) {
    if (margin < 0) {
      return Text.of(FactsMsg.IS_LOST);
    }
    return margin == 0 ? Text.of(FactsMsg.MAY_LOSE_NONE) : Text.of(FactsMsg.MAY_LOSE, margin);
  }
}
