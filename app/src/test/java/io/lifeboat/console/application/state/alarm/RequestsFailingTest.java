package io.lifeboat.console.application.state.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.Served;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequestsFailingTest {
  private final Facts facts = Facts.healthy(3).load(5, Served.ALL);

  private static List<AlarmTransition.Reason> history(ConsoleState state) {
    return state.alarms().history().stream()
        .filter(each -> each.alarm().kind() == AlarmKind.REQUESTS_FAILING)
        .map(AlarmTransition::reason)
        .toList();
  }

  static Stream<RequestCounts> failures() {
    return Stream.of(Served.HALF, Served.REFUSED, Served.NOT_SENT, Served.WAITING);
  }

  @ParameterizedTest
  @MethodSource("failures")
  void lastingFailuresRaiseItUntilTheyEnd(RequestCounts counts) {
    assertThat(history(facts.load(7, counts).state()))
        .containsExactly(AlarmTransition.Reason.RAISED);
    assertThat(history(facts.load(5, Served.ALL).state())).endsWith(AlarmTransition.Reason.CLEARED);
  }

  @ParameterizedTest
  @MethodSource("failures")
  void failoverIsTooShort(RequestCounts counts) {
    assertThat(history(facts.load(3, counts).load(10, Served.ALL).state())).isEmpty();
  }

  @Test
  void slowElectionsGetMoreTime() {
    Facts slow =
        new Facts()
            .add(
                new Fact.ClusterStarting(
                    List.of(NodeId.of(1)), 5_000, 100, false, 42, EngineKind.ATOMIX, false))
            .add(new Fact.NodeStarted(NodeId.of(1), 0, 0))
            .ready(1, 1);
    assertThat(history(slow.load(15, Served.WAITING).state())).isEmpty();
    assertThat(history(slow.load(6, Served.WAITING).state())).hasSize(1);
  }

  @Test
  void criticalRequestsOutrankShedding() {
    facts
        .add(Degradations.level(ServiceLevel.REDUCED, TreatmentCause.POLICY))
        .load(10, Served.REFUSED)
        .load(10, RequestPriority.BATCH, Served.WAITING);
    assertThat(history(facts.state())).isEmpty();

    facts.load(7, RequestPriority.CRITICAL, Served.REFUSED);
    assertThat(facts.state().visibleAlarms().active())
        .extracting(AlarmLine::title)
        .containsExactly(Text.of(AlarmMsg.REQUESTS_FAILING_CRITICAL));
  }

  @Test
  void refusalsWithoutQuorumAreGroupedUnderIt() {
    ConsoleState state =
        facts
            .killed(2)
            .killed(3)
            .add(Degradations.level(ServiceLevel.READ_ONLY, TreatmentCause.NO_QUORUM))
            .load(8, Served.STALE)
            .state();
    assertThat(history(state)).hasSize(1);
    assertThat(Alarms.keys(state.visibleAlarms().active())).containsExactly(Alarms.QUORUM);
  }

  @Test
  void refusalsOfClientsWithMinorityAreNotDeliberate() {
    facts
        .add(Degradations.level(ServiceLevel.READ_ONLY, TreatmentCause.NO_QUORUM))
        .load(8, Served.REFUSED);

    assertThat(history(facts.state())).hasSize(1);
  }

  @Test
  void sleepNeitherRaisesNorClearsIt() {
    facts.load(3, Served.HALF).add(new Fact.MachinePaused(60_000)).pause(60_000);
    assertThat(history(facts.load(1, Served.HALF).state())).isEmpty();

    facts.load(4, Served.HALF).add(new Fact.MachinePaused(60_000)).pause(60_000);
    assertThat(history(facts.load(8, Served.HALF).state())).hasSize(1);
  }

  @Test
  void stoppedLoadClearsItWithoutFurtherFacts() {
    facts
        .load(8, Served.HALF)
        .add(new Fact.WorkloadChanged(WorkloadSettings.DEFAULT.withEnabled(false)));
    assertThat(history(facts.fold().next(facts.state().nowMicros() + 4_000_000).state()))
        .endsWith(AlarmTransition.Reason.CLEARED);
  }

  @Test
  void olderRecordingsDoNotRaiseIt() {
    Facts old = Facts.healthy(3);
    for (int slot = 0; slot < 60; slot++) {
      old.pause(249).add(Degradations.figures(0, 40));
    }
    assertThat(history(old.state())).isEmpty();
  }
}
