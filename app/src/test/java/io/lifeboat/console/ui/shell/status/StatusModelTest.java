package io.lifeboat.console.ui.shell.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.StoreAlarmKind;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.Served;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.ui.shell.status.StatusModel.Tone;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StatusModelTest {
  private static String english(@Nullable Text text) {
    return text == null ? "" : Messages.strict(Language.ENGLISH).format(text);
  }

  private static Facts serving(int nodes) {
    return Facts.healthy(nodes).add(new Fact.ClientOperations(500, 5, 5, 0, 0, 0, 0, 1, 1, 1));
  }

  private static String row(Facts facts) {
    StatusModel model = StatusModel.of(facts.state());
    return Stream.of(model.state(), model.leader(), model.quorum())
        .map(StatusModelTest::english)
        .collect(Collectors.joining(" | "));
  }

  private static String writes(Facts facts) {
    return english(StatusModel.of(facts.state()).writes());
  }

  @Test
  void showsUnknownBeforeFirstReport() {
    StatusModel model = StatusModel.of(ConsoleState.BLANK);
    assertThat(model.tone()).isEqualTo(Tone.UNKNOWN);
    assertThat(model.writesTone()).isEqualTo(Tone.UNKNOWN);
  }

  @Test
  void stateLabelFollowsQuorum() {
    Facts facts = serving(5);
    assertThat(row(facts)).isEqualTo("Up | n1 leads in term 1 | can lose 2 nodes");
    assertThat(row(facts.killed(2).killed(3)))
        .isEqualTo("At risk | n1 leads in term 1 | cannot lose another node");
    assertThat(row(facts.killed(1))).isEqualTo("Down | No leader in term 1 | needs 1 more node");
  }

  @Test
  void failingRequestsAreDegradedRatherThanUpOrAtRisk() {
    Facts facts = serving(3);
    assertThat(row(facts.load(4, Served.HALF))).startsWith("Degraded |");
    assertThat(row(facts.killed(3))).startsWith("Degraded |");
    assertThat(row(facts.load(4, Served.ALL))).startsWith("At risk |");
  }

  @Test
  void fullStoreIsNamed() {
    assertThat(row(serving(3).add(new Fact.QuotaUsed(9_000_000, 9_000_000))))
        .startsWith("Store full |");
  }

  @Test
  void refusingEveryRequestIsRed() {
    Facts facts = serving(3).add(Degradations.level(ServiceLevel.REDUCED, TreatmentCause.SWITCH));
    assertThat(
            StatusModel.of(facts.load(4, new RequestCounts(10, 5, 0, 5, 0, 0, 0)).state()).tone())
        .isEqualTo(Tone.RISK);
    assertThat(
            StatusModel.of(facts.load(4, new RequestCounts(10, 0, 0, 10, 0, 0, 0)).state()).tone())
        .isEqualTo(Tone.DOWN);
  }

  @Test
  void forcedSwitchDegradesService() {
    assertThat(
            row(
                serving(5)
                    .add(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON))))
        .startsWith("Degraded");
  }

  @Test
  void showsLevelWithAgeAndReason() {
    Facts facts =
        serving(5)
            .add(Degradations.level(ServiceLevel.READ_ONLY, TreatmentCause.NO_QUORUM))
            .pause(11_999)
            .levels(1, 1, 1, 5);
    assertThat(english(StatusModel.of(facts.state()).level()))
        .isEqualTo("Read-only · 12 s · no quorum");
  }

  @Test
  void showsZeroLostOnlyWithLeaderButAlwaysShowsProvenLoss() {
    Facts facts = serving(5).add(new Fact.WritesCounted(4_729, 0L, null, null));
    assertThat(writes(facts)).isEqualTo("4,729 written, 0 lost");
    assertThat(writes(facts.killed(1))).isEqualTo("4,729 written, losses not known");
    assertThat(writes(facts.add(new Fact.WritesCounted(4_730, 2L, null, null))))
        .isEqualTo("4,730 written, 2 lost");
  }

  @Test
  void namesRestoreInPlaceOfLostWrites() {
    assertThat(writes(serving(5).add(new Fact.WritesCounted(40, null, 90L, true))))
        .isEqualTo("40 written, backup restored");
  }

  @Test
  void lossIsUnknownAfterSafetyViolation() {
    Facts twoLeadersOfOneTerm =
        serving(5).add(new Fact.WritesCounted(10, 0L, null, null)).ready(2, 1);
    assertThat(writes(twoLeadersOfOneTerm)).isEqualTo("10 written, losses not known");
  }

  @Test
  void idleClusterThatWouldRefuseWritesIsNotUp() {
    assertThat(row(Facts.healthy(3))).startsWith("Up");
    assertThat(row(Facts.healthy(3).cut(NodeId.CLIENT, NodeId.of(2)))).startsWith("Up");
    assertThat(row(Facts.healthy(3).cut(NodeId.CLIENT, NodeId.of(1)))).startsWith("No writes");
    assertThat(row(Facts.healthyEtcd(3).add(new Fact.SpaceAlarm(true, 1)))).startsWith("No writes");
    assertThat(row(Facts.healthyEtcd(3).add(new Fact.StoreAlarm(StoreAlarmKind.CORRUPT, "", true))))
        .startsWith("No writes");
    assertThat(
            row(
                Facts.healthyEtcd(3)
                    .add(new Fact.ServiceUnavailable(1))
                    .add(new Fact.StoreAlarm(StoreAlarmKind.NO_CREDENTIALS, "", true))))
        .startsWith("Refused");
    assertThat(
            row(
                Facts.healthy(3)
                    .add(
                        new Fact.TreatmentsChanged(
                            Degradations.table(ServiceLevel.MAINTENANCE),
                            Degradations.health(true, 1),
                            null))))
        .startsWith("No writes");
  }

  @Test
  void traineeSeesWrongReplicaUntilItsRepairButNoViolation() {
    NodeId wrong = NodeId.of(3);
    Facts facts =
        serving(3)
            .pause(5_000)
            .add(new Fact.ClientOperations(500, 5, 5, 0, 0, 0, 0, 1, 1, 1))
            .add(new Fact.WritesCounted(10, 0L, null, null))
            .fault("f1", FaultKind.STATE, 3, FaultPhase.VERIFIED, null)
            .digest(1, 9, "aaaa")
            .digest(3, 9, "bbbb");
    assertThat(english(StatusModel.of(seenByTrainee(facts)).state())).isEqualTo("Up");

    facts.add(
        new Fact.ReplicasDiffer(
            9,
            List.of(
                new DigestGroup("aaaa", List.of(NodeId.of(1), NodeId.of(2))),
                new DigestGroup("bbbb", List.of(wrong))),
            List.of(wrong)));
    Headline headline = Headline.of(seenByTrainee(facts));
    assertThat(english(headline.sentence()))
        .isEqualTo("Clients are served. n3 holds different data. n1 and n2 agree.");
    assertThat(RecoveryPlan.of(seenByTrainee(facts)).steps()).isEmpty();

    facts.add(new Fact.ReplicasAgree(12, "cccc", List.of(NodeId.of(1), NodeId.of(2), wrong)));
    assertThat(english(Headline.of(seenByTrainee(facts)).sentence()))
        .startsWith("Clients are served. The replicas agree again.");
    StatusModel repaired = StatusModel.of(seenByTrainee(facts));
    assertThat(english(repaired.state())).isEqualTo("Up");
    assertThat(english(repaired.writes())).isEqualTo("10 written, 0 lost");
  }

  private static ConsoleState seenByTrainee(Facts facts) {
    DrillReducer drill = DrillReducer.initial();
    for (FactRecord record : facts.records()) {
      drill = drill.next(record);
    }
    return drill.traineeState();
  }

  @Test
  void slowVoterIsNoReserve() {
    Facts facts =
        serving(5).killed(4).fault("f1", FaultKind.SLOW_DISK, 3, FaultPhase.VERIFIED, null);
    assertThat(row(facts)).startsWith("At risk").endsWith("| cannot lose another node");
  }

  @Test
  void damagedVoterIsNoReserve() {
    Facts facts =
        serving(3).fault("f1", FaultKind.STATE, 3, FaultPhase.COMPLETED, null, "1 bit", "c1");
    assertThat(row(facts)).endsWith("| n3 is damaged");
  }
}
