package io.lifeboat.console.ui.pages.degradation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.HealthInput;
import io.lifeboat.cluster.model.PolicyConsequence;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.command.SwitchForecast;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.state.clients.ClientSamples;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DegradationModelsTest {

  private static String said(Text text) {
    return Messages.strict(Language.ENGLISH).format(text);
  }

  private static List<String> said(List<Text> texts) {
    return texts.stream().map(DegradationModelsTest::said).toList();
  }

  private static List<String> line(DegradeSwitch degradeSwitch, Facts facts) {
    return said(
        SwitchLine.of(degradeSwitch, facts.state(), SwitchForecast.of(facts.state()).orElse(null)));
  }

  @Test
  void showsUnreportedStateAsUnknown() {
    Facts facts = Facts.healthy(3);
    assertThat(said(DegradationTexts.level(facts.state())))
        .containsExactly("The service level is not known yet");
    assertThat(said(DegradationTexts.policy(facts.state().degradation())))
        .isEqualTo("The policy is not known yet");
    assertThat(line(DegradeSwitch.READ_ONLY, facts)).containsExactly("Not known yet");
  }

  @Test
  void gatewayShowsQueuesLatenciesAndLimits() {
    Facts facts = Facts.healthy(3).add(Degradations.figures(50, 0));

    assertThat(said(DegradationTexts.gateway(facts.state())))
        .startsWith(
            "Critical: 0 waiting. 99 % of the answers came within 4 ms.",
            "Normal: 3 waiting. 99 % of the answers came within 21 ms.",
            "Batch: 12 waiting. No recent answers.",
            "In flight: 17 of at most 64. Retries left in the gateway’s budget: 40.")
        .last()
        .asString()
        .contains("in the breaker’s")
        .doesNotContain("closed");
  }

  @Test
  void requestsWithdrawnAfterSleepGiveNoNegativeLoad() {
    RequestCounts withdrawn = new RequestCounts(-150, 0, 0, 0, 0, 0, 0);
    Facts facts = Facts.healthy(3).add(ClientSamples.second(0, withdrawn));

    assertThat(TrafficSummary.of(facts.state()).orElseThrow().total().offered()).isZero();
  }

  @Test
  void gatewayShowsNoOutdatedFigures() {
    Facts facts = Facts.healthy(3).add(Degradations.figures(50, 0)).pause(5_000).levels(1, 1, 1, 5);

    assertThat(said(DegradationTexts.gateway(facts.state())))
        .containsExactly("There are no figures by priority for this moment.");
  }

  @Test
  void forcedSwitchShowsOperatorAgeReasonAndExpiry() {
    Facts facts = Facts.healthy(3);
    long at = facts.state().nowMicros() + 1_000;
    facts
        .add(Degradations.forced(DegradeSwitch.SHED_BATCH, at, 300_000))
        .pause(11_999)
        .levels(1, 1, 1, 5);

    assertThat(line(DegradeSwitch.SHED_BATCH, facts))
        .containsExactly("On by Ada", "12 s ago", "“drill”", "4 min left");
  }

  @Test
  void switchOfPolicyNamesOnlyWhatKeepsItOnNow() {
    Health slow = Degradations.health(true, 1_200);
    DecisionBasis basis =
        new DecisionBasis(Degradations.health(false, 900), slow, List.of(HealthInput.LEADER_KNOWN));
    Facts facts =
        Facts.healthy(3)
            .add(new Fact.TreatmentsChanged(Degradations.table(ServiceLevel.NORMAL), slow, null))
            .add(
                new Fact.DegradeSwitchChanged(
                    DegradeSwitch.SHED_BATCH,
                    SwitchPosition.AUTO,
                    true,
                    true,
                    false,
                    null,
                    null,
                    null,
                    null))
            .add(new Fact.TreatmentsChanged(Degradations.table(ServiceLevel.REDUCED), slow, basis));

    // Older recordings have no reasons, and the cause of a change is none.
    assertThat(line(DegradeSwitch.SHED_BATCH, facts)).containsExactly("On by the policy");

    facts.add(
        new Fact.HealthMeasured(
            slow, Map.of(DegradeSwitch.SHED_BATCH, List.of(HealthInput.P99_MILLIS))));
    assertThat(line(DegradeSwitch.SHED_BATCH, facts))
        .containsExactly("On by the policy: it reacts to the 99th percentile");

    facts.add(
        new Fact.HealthMeasured(
            slow, Map.of(DegradeSwitch.PAUSE_SCANS, List.of(HealthInput.P99_MILLIS))));
    assertThat(line(DegradeSwitch.SHED_BATCH, facts)).containsExactly("On by the policy");
  }

  @ParameterizedTest
  @CsvSource({
    "120, 120, 0, 0, frees 100 %",
    "9, 8, 0, 0, frees 100 %",
    "120, 69, 0, 0, replicas answer only 276 of 480 / s",
    "120, 69, 0, 51, replicas answer only 276 of 480 / s",
    "120, 69, 51, 0, replicas answer only 276 of 480 / s",
    "1, 0, 0, 1, replicas answer only 0 of 4 / s"
  })
  void staleReadsFreeLoadOnlyIfReplicasAnswerThem(
      long arrived, long stale, long refused, long timedOut, String effect) {
    ClassFigures reads =
        new ClassFigures(
            RequestKind.LINEARIZABLE_READ,
            RequestPriority.NORMAL,
            0,
            stale,
            0,
            refused,
            0,
            timedOut,
            arrived);
    Facts facts =
        Facts.healthy(3)
            .add(Degradations.turned(DegradeSwitch.STALE_READS, SwitchPosition.FORCED_ON))
            .add(
                new Fact.GatewayFigures(
                    250,
                    List.of(reads),
                    List.of(),
                    Degradations.breaker(BreakerState.CLOSED),
                    0,
                    0,
                    0,
                    0,
                    null,
                    null,
                    null));

    assertThat(line(DegradeSwitch.STALE_READS, facts)).containsExactly("On by Ada", effect);
  }

  @Test
  void switchThatIsOffSaysWhatItWouldDo() {
    Facts facts =
        Facts.healthy(3)
            .add(
                new Fact.TreatmentsChanged(
                    Degradations.table(ServiceLevel.NORMAL), Degradations.health(true, 5), null))
            .add(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.AUTO))
            .add(Degradations.turned(DegradeSwitch.PAUSE_SCANS, SwitchPosition.AUTO))
            .add(Degradations.figures(25, 0));

    assertThat(line(DegradeSwitch.READ_ONLY, facts))
        .containsExactly("Would protect the data from 100 writes / s");
    assertThat(line(DegradeSwitch.PAUSE_SCANS, facts)).containsExactly("Would change nothing now");
  }

  @Test
  void levelShowsAgeReasonAndOperator() {
    Facts facts = Facts.healthy(3);
    facts.add(
        new Fact.ServiceLevelChanged(
            ServiceLevel.REDUCED,
            TreatmentCause.LEVEL,
            ServiceLevel.REDUCED,
            true,
            "Grace",
            "",
            null));
    facts.pause(5_999).levels(1, 1, 1, 5);

    assertThat(said(DegradationTexts.level(facts.state())))
        .containsExactly(
            "Reduced · 6 s · chosen level",
            "Reduced was chosen by Grace",
            "in force, and stored once a quorum returns");
  }

  @Test
  void reportsUnmetToleranceRequirements() {
    Facts facts = Facts.healthy(3).add(new Fact.ToleranceChanged(ToleranceLevel.MEDIUM));
    assertThat(DegradationTexts.toleranceNote(facts.state())).isEmpty();

    facts.add(new Fact.ToleranceChanged(ToleranceLevel.HIGH));
    assertThat(said(DegradationTexts.toleranceNote(facts.state()).orElseThrow()))
        .isEqualTo("3 nodes are running; High requires 5.");

    facts.add(new Fact.ToleranceChanged(ToleranceLevel.LOW)).killed(2);
    assertThat(said(DegradationTexts.toleranceNote(facts.state()).orElseThrow()))
        .isEqualTo("2 nodes are running; Low requires 3.");
    assertThat(said(DegradationTexts.policy(facts.state().degradation())))
        .startsWith("No policy decides");
  }

  @Test
  void showsPolicyWithHashAndFault() {
    Facts facts =
        Facts.healthy(3)
            .add(new Fact.PolicyActivated(Degradations.POLICY, "Ada", Degradations.EPOCH))
            .add(
                new Fact.PolicyFaulted(
                    new PolicyFault("conservative", 2, PolicyFault.Kind.RUNTIME, "nil", "x"),
                    PolicyConsequence.LAST_GOOD));
    String hash = Degradations.POLICY.sha256().substring(0, 8);

    assertThat(said(DegradationTexts.policy(facts.state().degradation())))
        .isEqualTo("Policy conservative (Lua) · " + hash + " · activated by Ada");
    assertThat(said(DegradationTexts.policyFault(facts.state()).orElseThrow()))
        .isEqualTo("No valid rules for 0 s: nil (conservative:2)");
    facts.add(new Fact.PolicyRecovered("conservative"));
    assertThat(DegradationTexts.policyFault(facts.state())).isEmpty();
  }
}
