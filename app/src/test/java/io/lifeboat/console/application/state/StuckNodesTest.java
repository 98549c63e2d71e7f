package io.lifeboat.console.application.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DelayShape;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.narration.OutcomeRemark;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What keeps a node, or the clients, from the leader is said once and with the reason. */
class StuckNodesTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N3 = NodeId.of(3);

  private static List<String> told(Facts facts) {
    return facts.fold().state().events().stream()
        .map(each -> ENGLISH.format(each.title()))
        .toList();
  }

  private static void pollInVain(Facts facts) {
    facts
        .pause(2_000)
        .asks(3, 1, MessageKind.POLL, 1)
        .asks(3, 2, MessageKind.POLL, 1)
        .answers(3, 2, MessageKind.POLL, 1, false)
        .pause(4_000)
        .silent(3, 1, MessageKind.POLL, 1);
  }

  @Test
  void mergesPreVotesOnlyIfTheirTalliesAreEqual() {
    Facts facts = Facts.healthy(5).killed(1);
    for (int round = 1; round <= 3; round++) {
      facts.pause(2_000).asks(3, 2, MessageKind.POLL, 1).asks(3, 4, MessageKind.POLL, 1);
      if (round == 3) {
        facts.answers(3, 4, MessageKind.POLL, 1, true);
      }
      facts.answers(3, 2, MessageKind.POLL, 1, true);
    }

    assertThat(told(facts))
        .filteredOn(title -> title.startsWith("n2 would vote"))
        .satisfiesExactly(
            title -> assertThat(title).contains("has 2 pre-votes", "once more"),
            title -> assertThat(title).endsWith("has 3 pre-votes and needs 3."));
  }

  @Test
  void summarizesRejectedPreVotesOnceWithReason() {
    Facts facts = Facts.healthy(3).levels(2, 1, 1, 500).levels(3, 1, 0, 20).cut(N1, N3);
    pollInVain(facts);
    pollInVain(facts);
    pollInVain(facts);
    assertThat(told(facts))
        .filteredOn(line -> line.contains("does not start an election"))
        .containsExactly(
            "n3 fails to win a majority of pre-votes, so it does not start an election: rejected by"
                + " n2, no response from n1. According to the latest reports, n2’s log ends at"
                + " index 500 and is more up to date than n3’s, which ends at 20.");
  }

  @Test
  void supersededPreVoteRoundCountsAsLost() {
    Facts facts = Facts.healthy(3);
    facts
        .asks(3, 1, MessageKind.POLL, 1)
        .asks(3, 2, MessageKind.POLL, 1)
        .answers(3, 2, MessageKind.POLL, 1, false)
        .asks(3, 1, MessageKind.POLL, 1);
    assertThat(told(facts)).anyMatch(line -> line.contains("rejected by n2, no response from n1"));
  }

  private static Facts snapshot(Facts facts, int seconds) {
    for (int i = 0; i < seconds; i++) {
      facts
          .asks(1, 3, MessageKind.INSTALL, 1)
          .pause(998)
          .answers(1, 3, MessageKind.INSTALL, 1, true);
    }
    return facts;
  }

  private static List<String> snapshots(Facts facts) {
    return told(facts).stream()
        .filter(line -> line.contains("snapshot") && !line.contains("accepts"))
        .toList();
  }

  @Test
  void reportsSlowSnapshotAtTenTwentyAndFortySeconds() {
    Facts facts =
        Facts.healthy(3)
            .add(
                new Fact.LinkDisturbed(
                    N1,
                    N3,
                    List.of(
                        new LinkDisturbance(
                            "f2",
                            Set.of(MessageKind.INSTALL),
                            new LinkEffect(false, 0, 0, DelayShape.UNIFORM, 0, 0, 0, 0, 50_000),
                            false))));
    snapshot(facts, 45).add(new Fact.ClusterStopped());
    assertThat(snapshots(facts))
        .filteredOn(line -> line.startsWith("n3 has been receiving"))
        .hasSize(3)
        .first()
        .asString()
        .contains(
            "for 10 s (11 chunks so far)",
            "The link to it is disrupted",
            "snapshots: at most 50,000 bytes");
    assertThat(snapshots(facts).getLast())
        .isEqualTo("The run ends while n3 is still receiving a snapshot from n1, after 45 s.");
  }

  @Test
  void completedSnapshotEndsProgressReports() {
    Facts facts = snapshot(Facts.healthy(3), 12).levels(3, 1, 1, 900);
    snapshot(facts, 1).add(new Fact.ClusterStopped());
    assertThat(snapshots(facts))
        .contains("n3 has received the complete snapshot from n1 after 12 s.")
        .noneMatch(line -> line.startsWith("The run ends"));
  }

  @Test
  void reportsClientsCutOffFromReadyLeader() {
    Facts cut = Facts.healthy(3).add(new Fact.LinkCut(NodeId.CLIENT, N1)).pause(300);
    cut.add(new Fact.ServiceUnavailable(1));
    assertThat(told(cut))
        .contains(
            "Clients are not served: n1 leads term 1 and is ready, but the link between clients and"
                + " n1 is cut.");
    // A cut elsewhere, or a leader that is lost, is another story.
    Facts elsewhere = Facts.healthy(3).add(new Fact.LinkCut(NodeId.CLIENT, N3));
    assertThat(told(elsewhere.add(new Fact.ServiceUnavailable(1))))
        .contains("Clients are not served.");
    Facts lost = Facts.healthy(3).add(new Fact.LinkCut(NodeId.CLIENT, N1)).killed(1);
    assertThat(told(lost.add(new Fact.ServiceUnavailable(1)))).contains("Clients are not served.");
  }

  @Test
  void readEventIncludesResult() {
    Facts facts =
        Facts.healthy(3)
            .requested("c1", new OperatorCommand.ClientRead("k", null))
            .completed("c1", new Outcome.Ok(Explanation.READ_VALUE.of("v", 17)))
            .requested("c2", new OperatorCommand.LocalRead(N3, "k"))
            .completed(
                "c2",
                new Outcome.Ok(Explanation.MAY_BE_BEHIND.of(Explanation.READ_NOTHING.of(), "n3")));
    assertThat(told(facts))
        .contains(
            "The result is “v” (index 17): read key “k”.",
            "No value was found: read key “k” from n3’s replica. n3 answered from its own replica,"
                + " so the answer may be stale.");
  }

  @Test
  void readThroughTheGatewayShowsItsPriorityAndAStaleAnswer() {
    Outcome.Ok stale = new Outcome.Ok(new ReadAnswer("v", 17, N3, false).toPhrase());
    Facts facts =
        Facts.healthy(3)
            .requested("c1", new OperatorCommand.ClientRead("k", RequestPriority.BATCH))
            .completed("c1", stale);
    assertThat(told(facts))
        .contains(
            "The result is “v” (index 17): read key “k” with batch priority. n3 answered from its"
                + " own replica, so the answer may be stale.");
    assertThat(OutcomeRemark.addTo(Text.of(FactsMsg.COMMAND_OK, "read"), stale).key())
        .isEqualTo(FactsMsg.MAY_BE_STALE);
  }
}
