package io.lifeboat.console.application.state.headline;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.Served;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The band says what clients get, and then the worst thing that is still wrong. */
class ClientsHeadlineTest {
  private final Facts facts = Facts.healthy(5).load(5, Served.ALL);

  private static String said(Facts facts) {
    assertThat(SentenceCheck.after(facts.records()).untrue()).isEmpty();
    return Messages.strict(Language.ENGLISH).format(Headline.of(facts.state()).sentence());
  }

  @Test
  void followsFailuresToTheirEnd() {
    assertThat(said(facts)).isEqualTo("Clients are served. n1 leads. 5 of 5 nodes up.");
    assertThat(said(facts.load(37, Served.HALF))).startsWith("50 % of recent requests");
    assertThat(said(facts.load(4, Served.NOT_SENT))).startsWith("0 % of recent requests");
    assertThat(said(facts.load(4, Served.ALL))).startsWith("Clients are served. ");
  }

  @Test
  void requestsThatAreReportedLateLeaveShareWhenTheyAreOld() {
    long missedMicros = facts.state().nowMicros() + 500_000;
    facts
        .pause(2_000)
        .load(1, Served.HALF)
        .requestsDueAt(missedMicros, RequestPriority.NORMAL, Served.NOT_SENT)
        .load(1, Served.HALF);

    assertThat(said(facts)).startsWith("50 % of recent requests");
  }

  private Facts outage(int seconds) {
    facts.add(new Fact.ServiceUnavailable(facts.state().nowMicros()));
    return facts.load(seconds, Served.NOT_SENT).add(new Fact.ServiceAvailable(seconds * 1_000L));
  }

  @Test
  void outageIsRecalledWithTheLengthThatTheTimelineShows() {
    outage(47).load(4, Served.ALL);
    assertThat(facts.state().timeline().clients().closedIntervals().getLast())
        .matches(outage -> (outage.endMicros(0) - outage.fromMicros()) / 1_000_000 == 47);
    assertThat(said(facts)).startsWith("Clients are served again, after an outage of 47 s.");
    assertThat(said(facts.load(30, Served.ALL))).startsWith("Clients are served. ");
  }

  @Test
  void earlierTroubleIsNotToldWithLaterFault() {
    outage(28).load(4, Served.ALL).fault("f1", FaultKind.SLOW_DISK, 3, FaultPhase.RUNNING, null);
    assertThat(said(facts)).startsWith("Clients are served. Fault injected");
  }

  @Test
  void overloadIsNotToldAsOutageOfFailover() {
    facts.load(28, Served.HALF).load(4, Served.ALL).killed(1).pause(600).ready(2, 2);
    assertThat(said(facts.load(2, Served.ALL))).startsWith("Clients are served. n1 died.");
  }

  @Test
  void sleepIsNoOutage() {
    facts.add(new Fact.ServiceUnavailable(facts.state().nowMicros())).load(2, Served.NOT_SENT);
    facts.add(new Fact.MachinePaused(60_000)).pause(60_000).load(2, Served.NOT_SENT);
    facts.add(new Fact.ServiceAvailable(4_000)).load(4, Served.ALL);
    assertThat(said(facts)).contains("after an outage of 4.0 s");
  }

  @Test
  void openRequestsAreNeitherServedNorFailed() {
    assertThat(said(facts.load(2, Served.WAITING))).startsWith("Some requests wait");
  }

  @Test
  void waitingRequestsDoNotHideFailures() {
    assertThat(said(facts.load(3, new RequestCounts(10, 0, 0, 0, 1, 0, 0))))
        .startsWith("Some requests wait, and some are not served.");
  }

  @Test
  void stoppedLoadIsNotCalledServed() {
    facts.pause(4_000).add(new Fact.WorkloadChanged(WorkloadSettings.DEFAULT.withEnabled(false)));
    assertThat(said(facts)).startsWith("The load is off.");
  }

  @Test
  void readsWithoutQuorumAreNamed() {
    assertThat(said(facts.killed(1).killed(2).killed(3).load(11, Served.STALE)))
        .startsWith("Clients can only read from replicas. Only 2 of 5 nodes");
  }

  @Test
  void electionGivesWayToWhatIsStillWrong() {
    facts.killed(1).pause(600).ready(2, 2);
    assertThat(said(facts.load(2, Served.ALL)))
        .startsWith("Clients are served. n1 died. n2 was elected");
    assertThat(said(facts.load(5, Served.ALL))).isEqualTo("Clients are served. n1 is down.");
  }

  @Test
  void worseProblemOutlastsLaterOne() {
    facts.add(new Fact.DiskLatency(NodeId.of(2), true, 900)).load(20, Served.ALL).killed(3);
    assertThat(said(facts.load(11, Served.ALL))).endsWith("The disk of n2 is slow.");
  }

  @Test
  void lastIntactCopyOutranksElection() {
    facts
        .fault("f1", FaultKind.STATE, 3, FaultPhase.COMPLETED, null, "1 bit", "c1")
        .fault("f2", FaultKind.STATE, 4, FaultPhase.COMPLETED, null, "1 bit", "c2")
        .killed(5)
        .killed(1)
        .ready(2, 2);
    assertThat(said(facts))
        .isEqualTo(
            "Clients are served. Only one intact copy is running. The data of n3 and n4 is"
                + " damaged.");
  }

  @Test
  void oneWayCutKeepsItsDirection() {
    facts.add(new Fact.LinkCut(NodeId.of(3), NodeId.of(2))).load(20, Served.ALL);
    assertThat(said(facts)).endsWith("The link from n3 to n2 is cut.");
  }

  @Test
  void saysWhyRequestsWaitWhileSettingsAreLoaded() {
    List<ClassTreatment> held =
        RequestClass.values().stream()
            .map(each ->
                new ClassTreatment(
                    each.kind(), each.priority(), Treatment.QUEUED, TreatmentCause.LOADING))
            .toList();
    Facts started =
        Facts.healthy(3).add(new Fact.TreatmentsChanged(held, Degradations.health(true, 0), null));

    assertThat(said(started))
        .startsWith("Requests wait: the switches or the policy are still being loaded.");
  }
}
