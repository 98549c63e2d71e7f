package io.lifeboat.console.ui.shell.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.Served;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.DemoMetrics;
import org.junit.jupiter.api.Test;

/** An outage has one length, whatever replicas answer and the gateway refuses meanwhile. */
class OutageLengthTest {
  private final Facts facts = Facts.healthy(3).add(new Fact.WorkloadChanged(WorkloadSettings.SHOP));

  private static String english(Text text) {
    return Messages.strict(Language.ENGLISH).format(text);
  }

  private String label() {
    return english(StatusModel.of(facts.state()).state());
  }

  private String headline() {
    return english(Headline.of(facts.state()).sentence());
  }

  private void pass(int seconds, RequestCounts counts) {
    for (int i = 0; i < 4 * seconds; i++) {
      facts.pause(248).requestsDueAt(facts.state().nowMicros(), RequestPriority.NORMAL, counts);
      facts.add(
          new Fact.ClientOperations(
              250,
              counts.fromReplica(),
              counts.served(),
              counts.refused(),
              0,
              0,
              (int) counts.open(),
              1,
              1,
              1));
    }
  }

  private void stall(int seconds) {
    facts.add(new Fact.ServiceUnavailable(facts.state().nowMicros()));
    pass(seconds, Served.WAITING);
  }

  private void loseQuorum() {
    pass(3, Served.ALL);
    facts.killed(1).killed(2);
  }

  private void recover() {
    facts.add(new Fact.NodeStarted(NodeId.of(2), 1, 0)).ready(3, 2);
  }

  @Test
  void staleReadsDoNotSplitOutage() {
    loseQuorum();
    stall(20);
    facts.add(new Fact.ServiceAvailable(20_000));
    pass(26, Served.STALE);
    assertThat(label()).isEqualTo("Down for 46 s");
    stall(32);
    assertThat(label()).isEqualTo("Down for 78 s");

    recover();
    facts.add(new Fact.ServiceAvailable(32_000));
    pass(4, Served.ALL);
    assertThat(headline()).startsWith("Clients are served again, after an outage of 78 s.");
    assertThat(facts.state().record().events())
        .map(event -> english(event.title()))
        .filteredOn(title -> title.contains("served again") || title.contains("outage"))
        .containsExactly(
            "Replicas answer reads, but the outage continues.",
            "Clients are served again, after 78 s.");
    assertThat(DemoMetrics.of(facts.state()).unservedMicros()).isBetween(78_000_000L, 78_100_000L);
    assertThat(facts.state().timeline().stalls().closedIntervals())
        .map(stall -> (stall.endMicros(0) - stall.fromMicros()) / 1_000_000)
        .containsExactly(20L, 32L);
  }

  @Test
  void answerThatIsReportedLateStillEndsOutage() {
    stall(1);
    long answeredMicros = facts.state().nowMicros();
    facts.pause(40).add(new Fact.ServiceAvailable(1_000));
    facts.pause(220).add(new Fact.ServiceUnavailable(answeredMicros));
    facts.pause(20).add(new Fact.ServiceAvailable(281));

    assertThat(english(facts.state().record().events().getLast().title()))
        .isEqualTo("Clients are served again, after 281 ms.");
  }

  @Test
  void outageNeedsNoUnansweredRequest() {
    loseQuorum();
    pass(10, Served.REFUSED);
    pass(10, Served.STALE);
    assertThat(label()).isEqualTo("Down for 20 s");

    recover();
    pass(4, Served.ALL);
    assertThat(headline()).startsWith("Clients are served again, after an outage of 20 s.");
  }

  @Test
  void outageLastsUntilTheElectionEnds() {
    facts.add(Degradations.turned(DegradeSwitch.STALE_READS, SwitchPosition.FORCED_ON));
    loseQuorum();
    pass(10, Served.STALE);
    facts.add(new Fact.NodeStarted(NodeId.of(2), 1, 0));
    pass(3, Served.STALE);
    assertThat(label()).isEqualTo("Down for 12 s");
  }

  @Test
  void staleReadsAndRefusalsOfWorkingClusterAreNoOutage() {
    facts.add(Degradations.turned(DegradeSwitch.STALE_READS, SwitchPosition.FORCED_ON));
    pass(10, Served.STALE);
    pass(10, Served.REFUSED);
    pass(4, Served.ALL);
    assertThat(headline()).doesNotContain("outage");
  }

  @Test
  void timeWithoutLoadIsNoOutage() {
    loseQuorum();
    stall(5);
    facts.add(new Fact.WorkloadChanged(WorkloadSettings.SHOP.withEnabled(false)));
    pass(10, RequestCounts.NONE);
    assertThat(label()).isEqualTo("Down");
  }
}
