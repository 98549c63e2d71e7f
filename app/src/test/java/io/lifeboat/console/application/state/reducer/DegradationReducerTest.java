package io.lifeboat.console.application.state.reducer;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyConsequence;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.DegradationState.LevelState;
import io.lifeboat.console.application.state.DegradationState.SwitchState;
import io.lifeboat.console.application.state.DegradationState.TraceEntry;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.RequestRates;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.narration.DecisionCause;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DegradationReducerTest {
  private static final long MINUTE_MS = 60_000;

  private static DegradationState of(Facts facts) {
    return facts.state().degradation();
  }

  @Test
  void unreportedValuesAreUnknown() {
    DegradationState degradation = of(Facts.healthy(3));
    assertThat(degradation.tolerance()).isNull();
    assertThat(degradation.level()).isNull();
    assertThat(degradation.health().latest()).isNull();
    assertThat(degradation.gateway().latest()).isEmpty();
    assertThat(degradation.policy().source()).isNull();
    assertThat(degradation.treatment(RequestKind.WRITE, RequestPriority.CRITICAL)).isEmpty();
    assertThat(degradation.switchOf(DegradeSwitch.READ_ONLY)).isEmpty();
    assertThat(degradation.isOn(DegradeSwitch.READ_ONLY)).isFalse();
  }

  @Test
  void keepsBothComputedAndForcedSwitchState() {
    Facts facts = Facts.healthy(3);
    facts.add(
        new Fact.DegradeSwitchChanged(
            DegradeSwitch.STALE_READS,
            SwitchPosition.FORCED_OFF,
            true,
            false,
            true,
            "Ada",
            "drill",
            null,
            null));
    SwitchState switchState = of(facts).switchOf(DegradeSwitch.STALE_READS).orElseThrow();
    assertThat(switchState.computedOn()).isTrue();
    assertThat(switchState.on()).isFalse();
    assertThat(switchState.isForced()).isTrue();
    assertThat(switchState.local()).isTrue();
    assertThat(of(facts).isDegraded()).isFalse();
    assertThat(facts.state().service().status()).isEqualTo(ServiceStatus.UP);
  }

  @Test
  void levelKeepsStartTimeWhenOnlyCauseChanges() {
    Facts facts = Facts.healthy(3).add(Degradations.level(ServiceLevel.NORMAL, null)).pause(5_000);
    facts.add(Degradations.level(ServiceLevel.READ_ONLY, TreatmentCause.NO_QUORUM));
    long began = facts.state().nowMicros();
    facts.pause(2_000).add(Degradations.level(ServiceLevel.READ_ONLY, TreatmentCause.POLICY));
    LevelState level = Objects.requireNonNull(of(facts).level());
    assertThat(level.sinceMicros()).isEqualTo(began);
    assertThat(level.cause()).isEqualTo(TreatmentCause.POLICY);
    assertThat(facts.state().service().status()).isEqualTo(ServiceStatus.DEGRADED);
  }

  @Test
  void convertsWallClockExpiryToFactTime() {
    Facts facts = Facts.healthy(3);
    long at = facts.state().nowMicros() + 1_000;
    facts.add(Degradations.forced(DegradeSwitch.READ_ONLY, at, MINUTE_MS));
    SwitchState switchState = of(facts).switchOf(DegradeSwitch.READ_ONLY).orElseThrow();
    assertThat(switchState.untilMicros()).isEqualTo(at + MINUTE_MS * 1_000);
  }

  /** What was turned in an earlier run is told late; it says nothing of when this one began. */
  @Test
  void olderWallClockTimeDoesNotShiftRunEpoch() {
    Facts facts = Facts.healthy(3);
    facts.add(new Fact.PolicyActivated(Degradations.POLICY, null, Degradations.EPOCH));
    long epoch = Objects.requireNonNull(of(facts).epochMicros());
    facts.add(Degradations.forced(DegradeSwitch.READ_ONLY, -3_600_000_000L, 2 * 60 * MINUTE_MS));
    assertThat(of(facts).epochMicros()).isEqualTo(epoch);
  }

  @Test
  void expiryInFactTimeIsUnknownWithoutEpoch() {
    Facts facts = Facts.healthy(3);
    facts.add(
        new Fact.ServiceLevelChanged(
            ServiceLevel.REDUCED,
            TreatmentCause.LEVEL,
            ServiceLevel.REDUCED,
            false,
            "Ada",
            "",
            Degradations.EPOCH + MINUTE_MS));
    LevelState level = Objects.requireNonNull(of(facts).level());
    assertThat(level.untilMillis()).isEqualTo(Degradations.EPOCH + MINUTE_MS);
    assertThat(level.untilMicros()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"217, true", "0, false"})
  void sheddingForLoadMentionsSpareCapacity(int queueDepth, boolean isMentioned) {
    Health health =
        new Health(true, true, 1, 0, 0, queueDepth, true, 12, 0, 400, 0, 1, ServiceLevel.NORMAL, 0);
    Facts facts =
        Facts.healthy(3)
            .add(table(ServiceLevel.NORMAL))
            .add(
                new Fact.TreatmentsChanged(Degradations.table(ServiceLevel.REDUCED), health, null));

    assertThat(Messages.strict(Language.ENGLISH).format(facts.state().events().getLast().title()))
        .isEqualTo(
            "From now on, all batch requests are refused at once."
                + (isMentioned ? " Spare capacity may still serve some of them." : ""));
  }

  @Test
  void traceListsChangedTreatments() {
    Facts facts = Facts.healthy(3);
    facts.add(
        new Fact.TreatmentsChanged(
            Degradations.table(ServiceLevel.NORMAL), Degradations.health(true, 12), null));
    facts.add(
        new Fact.TreatmentsChanged(
            Degradations.table(ServiceLevel.READ_ONLY), Degradations.health(false, 14), null));
    List<TraceEntry> trace = of(facts).trace();
    assertThat(trace).hasSize(2);
    assertThat(trace.getFirst().isFirst()).isTrue();
    assertThat(trace.getFirst().changes())
        .hasSize(15)
        .allSatisfy(change -> assertThat(change.from()).isNull());
    TraceEntry last = trace.getLast();
    assertThat(last.changes()).hasSize(9);
    assertThat(last.changes().getFirst().kind()).isEqualTo(RequestKind.WRITE);
    assertThat(last.changes().getFirst().from()).isEqualTo(Treatment.FULL);
    assertThat(last.changes().getFirst().to()).isEqualTo(Treatment.READ_ONLY);
  }

  @Test
  void decisionNamesOnlyItsOwnCause() {
    Health health = Degradations.health(true, 12);
    List<ClassTreatment> forced =
        Degradations.table(ServiceLevel.REDUCED).stream()
            .map(each ->
                each.treatment() == Treatment.FULL
                    ? each
                    : new ClassTreatment(
                        each.kind(), each.priority(), each.treatment(), TreatmentCause.SWITCH))
            .toList();
    Facts facts =
        Facts.healthy(3)
            .add(table(ServiceLevel.NORMAL))
            .add(new Fact.TreatmentsChanged(forced, health, null))
            .add(table(ServiceLevel.NORMAL))
            .add(
                new Fact.TreatmentsChanged(
                    Degradations.table(ServiceLevel.REDUCED),
                    health,
                    new DecisionBasis(health, health, List.of())))
            .add(table(ServiceLevel.NORMAL));

    assertThat(of(facts).trace())
        .map(entry -> Messages.strict(Language.ENGLISH).format(DecisionCause.of(entry)))
        .containsExactly(
            "This is the first decision.",
            "A forced switch decides this.",
            "A forced switch no longer applies.",
            "The policy decides this.",
            "The recording does not say which input decided.");
  }

  @Test
  void trafficCoversOnlyTimeSinceFlipAndKeepsEarlierFigures() {
    Facts facts =
        Facts.healthy(3).add(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.AUTO));
    facts.pause(250).add(Degradations.figures(25, 0));
    facts.add(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON));
    facts.pause(250).add(Degradations.figures(0, 25));

    assertThat(TrafficSummary.of(facts.state()).orElseThrow().total())
        .isEqualTo(new RequestRates(100, 0, 0, 100, 0, 0));
    assertThat(
            Objects.requireNonNull(of(facts).gateway().lastOperatorFlip().orElseThrow().before())
                .total())
        .isEqualTo(new RequestRates(100, 100, 0, 0, 0, 0));
    assertThat(TrafficSummary.of(facts.pause(2_500).levels(1, 1, 1, 5).state())).isEmpty();
  }

  @Test
  void traceIsBounded() {
    Facts facts = Facts.healthy(3);
    for (int i = 0; i < 300; i++) {
      facts.add(
          new Fact.TreatmentsChanged(
              Degradations.table(i % 2 == 0 ? ServiceLevel.NORMAL : ServiceLevel.REDUCED),
              Degradations.health(true, 12),
              null));
      facts.add(new Fact.HealthMeasured(Degradations.health(true, i), null));
      facts.add(Degradations.figures(5, 0));
    }
    assertThat(of(facts).trace()).hasSize(100);
    assertThat(of(facts).gateway().recent()).hasSize(260);
    assertThat(of(facts).health().recent()).hasSize(300);
  }

  @Test
  void policyFaultPersistsUntilRecoveryOrReplacement() {
    Fact faulted =
        new Fact.PolicyFaulted(
            new PolicyFault("conservative", 2, PolicyFault.Kind.RUNTIME, "nil", "x"),
            PolicyConsequence.LAST_GOOD);
    Facts facts =
        Facts.healthy(3)
            .add(new Fact.PolicyActivated(Degradations.POLICY, null, Degradations.EPOCH))
            .add(faulted);
    assertThat(of(facts).policy().trouble()).isNotNull();
    assertThat(of(facts).policy().source()).isEqualTo(Degradations.POLICY);
    facts.add(new Fact.PolicyRecovered("conservative"));
    assertThat(of(facts).policy().trouble()).isNull();
    facts.add(faulted);
    facts.add(new Fact.PolicyActivated(Degradations.POLICY, "Ada", Degradations.EPOCH));
    assertThat(of(facts).policy().trouble()).isNull();
    assertThat(of(facts).policy().by()).isEqualTo("Ada");
  }

  @Test
  void clearsBreakerWhenDegradationIsDisabled() {
    Facts facts =
        Facts.healthy(3)
            .add(new Fact.ToleranceChanged(ToleranceLevel.MEDIUM))
            .add(Degradations.figures(10, 0))
            .add(new Fact.BreakerChanged(Degradations.breaker(BreakerState.OPEN)));
    assertThat(of(facts).gateway().isBreakerOpen()).isTrue();
    assertThat(of(facts).gateway().latest()).isPresent();
    facts.add(new Fact.ToleranceChanged(ToleranceLevel.LOW));
    assertThat(of(facts).gateway().breaker()).isNull();
  }

  @Test
  void sumsMetricsOfMergedPeriods() {
    Fact.GatewayFigures sum =
        GatewayFiguresMerger.merge(Degradations.figures(10, 2), Degradations.figures(30, 1));
    assertThat(sum.periodMs()).isEqualTo(500);
    assertThat(sum.classes()).hasSize(1);
    assertThat(sum.classes().getFirst().full()).isEqualTo(40);
    assertThat(sum.classes().getFirst().refused()).isEqualTo(3);
    assertThat(sum.retries()).isEqualTo(4);
    assertThat(sum.inFlight()).isEqualTo(17);
  }

  @Test
  void groupsChangesWithSameTreatment() {
    Facts facts = Facts.healthy(3);
    facts.add(table(ServiceLevel.NORMAL)).add(table(ServiceLevel.REDUCED));
    assertThat(changes(facts)).containsExactly("all batch requests are refused at once");
    facts.add(table(ServiceLevel.READ_ONLY));
    assertThat(changes(facts))
        .containsExactly(
            "all writes are refused as read-only",
            "all linearizable reads are answered from a replica",
            "all scans are answered from a replica",
            "batch local reads are let through");
    facts.add(table(ServiceLevel.NORMAL));
    facts.add(table(ServiceLevel.NORMAL));
    assertThat(changes(facts)).isEmpty();
  }

  private static Fact table(ServiceLevel level) {
    return new Fact.TreatmentsChanged(
        Degradations.table(level), Degradations.health(true, 12), null);
  }

  private static List<String> changes(Facts facts) {
    Messages english = Messages.strict(Language.ENGLISH);
    return DegradationFormatter.changes(of(facts).trace().getLast().changes()).stream()
        .map(english::format)
        .toList();
  }
}
