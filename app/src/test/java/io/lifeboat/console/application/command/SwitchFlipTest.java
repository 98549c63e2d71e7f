package io.lifeboat.console.application.command;

import static io.lifeboat.cluster.model.DegradeSwitch.READ_ONLY;
import static io.lifeboat.cluster.model.DegradeSwitch.SHED_BATCH;
import static io.lifeboat.cluster.model.DegradeSwitch.SHED_NORMAL;
import static io.lifeboat.cluster.model.DegradeSwitch.STALE_READS;
import static io.lifeboat.cluster.model.SwitchPosition.AUTO;
import static io.lifeboat.cluster.model.SwitchPosition.FORCED_OFF;
import static io.lifeboat.cluster.model.SwitchPosition.FORCED_ON;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.degradation.BuiltInPolicy;
import io.lifeboat.cluster.degradation.DecisionTable;
import io.lifeboat.cluster.degradation.Decisions;
import io.lifeboat.cluster.degradation.DegradeSwitches;
import io.lifeboat.cluster.degradation.PolicyResult;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Flips against the gateway's own rules, without a cluster. */
class SwitchFlipTest {
  private final Facts facts = Facts.healthy(3);
  private final Map<DegradeSwitch, SwitchPosition> positions = new EnumMap<>(DegradeSwitch.class);
  private final Map<DegradeSwitch, String> reasons = new HashMap<>();
  private PolicyTable policy = BuiltInPolicy.fullServiceTable();
  private Health health = Degradations.health(true, 5);

  static List<String> policies() {
    return BuiltInPolicies.NAMES;
  }

  private void report() {
    DecisionTable table = Decisions.decide(policy, null, positions, health);
    DecisionTable byPolicy = Decisions.decide(policy, null, Map.of(), health);
    facts.add(
        new Fact.TreatmentsChanged(
            RequestClass.values().stream()
                .map(each ->
                    new ClassTreatment(
                        each.kind(),
                        each.priority(),
                        table.treatment(each),
                        table.decision(each).cause()))
                .toList(),
            health,
            null));
    for (DegradeSwitch each : DegradeSwitch.values()) {
      facts.add(
          new Fact.DegradeSwitchChanged(
              each,
              positions.getOrDefault(each, AUTO),
              DegradeSwitches.activeSwitches(byPolicy).contains(each),
              DegradeSwitches.activeSwitches(table).contains(each),
              false,
              "Ada",
              reasons.get(each),
              null,
              null));
    }
  }

  private List<ForceSwitch> click(DegradeSwitch name, @Nullable Long durationMs) {
    report();
    ForceSwitch wanted =
        new ForceSwitch(name, SwitchFlip.next(name, facts.state()), "Ada", "", durationMs, false);
    List<ForceSwitch> commands = SwitchFlip.commands(wanted, facts.state());
    for (ForceSwitch each : commands) {
      positions.put(each.name(), each.position());
      reasons.put(each.name(), each.reason());
    }
    report();
    return commands;
  }

  private void loseQuorumUnder(String name) throws PolicyFaultException {
    health = Degradations.health(false, 5);
    try (Policy loaded =
        new ScriptEngines().load(BuiltInPolicies.source(name, PolicyLanguage.LUA))) {
      policy = PolicyResult.of(loaded, health).table();
    }
    facts.killed(2).killed(3);
    report();
  }

  private Treatment treatmentOf(ShopRequest request) {
    return facts.state().degradation().treatmentOf(request.requestClass());
  }

  @Test
  void everySwitchHasItsPlace() {
    assertThat(SwitchFlip.BY_HARM).containsExactlyInAnyOrder(DegradeSwitch.values());
  }

  @Test
  void batchIsShedBeforeNormalAndReleasedAfterIt() {
    assertThat(click(SHED_NORMAL, 60_000L))
        .allMatch(
            each -> each.position() == FORCED_ON && Long.valueOf(60_000).equals(each.durationMs()))
        .extracting(ForceSwitch::name)
        .containsExactly(SHED_BATCH, SHED_NORMAL);
    assertThat(click(SHED_NORMAL, null))
        .allMatch(each -> each.position() == AUTO)
        .extracting(ForceSwitch::name)
        .containsExactly(SHED_NORMAL, SHED_BATCH);
  }

  @ParameterizedTest
  @EnumSource
  void shedBatchReturnsToTheOperatorsPosition(SwitchPosition position) {
    positions.put(SHED_BATCH, position);

    click(SHED_NORMAL, null);
    assertThat(treatmentOf(ShopRequest.RECOMMENDATION)).isEqualTo(Treatment.SHED);

    click(SHED_NORMAL, null);
    assertThat(positions).containsEntry(SHED_BATCH, position).containsEntry(SHED_NORMAL, AUTO);
  }

  @Test
  void releasingShedBatchReleasesShedNormalFirst() {
    click(SHED_BATCH, null);
    click(SHED_NORMAL, null);

    assertThat(click(SHED_BATCH, null))
        .extracting(ForceSwitch::name)
        .containsExactly(SHED_NORMAL, SHED_BATCH);
    assertThat(positions.values()).containsOnly(AUTO);
  }

  @Test
  void otherFlipsAreOneCommand() {
    assertThat(click(STALE_READS, null))
        .containsExactly(new ForceSwitch(STALE_READS, FORCED_ON, "Ada", "", null, false));
    assertThat(click(READ_ONLY, null)).hasSize(1);
  }

  @ParameterizedTest
  @MethodSource("policies")
  void oneClickKeepsProductPagesUpWithoutQuorum(String name) throws Exception {
    loseQuorumUnder(name);
    Treatment before = treatmentOf(ShopRequest.PRODUCT_PAGE);
    assertThat(SwitchFlip.isOn(STALE_READS, facts.state()))
        .isEqualTo(before == Treatment.STALE_READ);

    assertThat(click(STALE_READS, null)).allMatch(ForceSwitch::local);
    assertThat(treatmentOf(ShopRequest.PRODUCT_PAGE)).isEqualTo(Treatment.STALE_READ);
    assertThat(treatmentOf(ShopRequest.CHECKOUT)).isEqualTo(Treatment.READ_ONLY);

    click(STALE_READS, null);
    assertThat(positions.values()).containsOnly(AUTO);
    assertThat(treatmentOf(ShopRequest.PRODUCT_PAGE)).isEqualTo(before);
  }

  @ParameterizedTest
  @MethodSource("policies")
  void shedBatchIsOnWhileRecommendationsAreRefusedWithoutQuorum(String name) throws Exception {
    loseQuorumUnder(name);

    assertThat(SwitchFlip.isOn(SHED_BATCH, facts.state()))
        .isEqualTo(treatmentOf(ShopRequest.RECOMMENDATION) == Treatment.SHED);
  }

  @ParameterizedTest
  @EnumSource(names = "AUTO", mode = EnumSource.Mode.EXCLUDE)
  void staleReadsLeavesShedNormalOfOperatorAlone(SwitchPosition position) throws Exception {
    positions.put(SHED_NORMAL, position);
    loseQuorumUnder("conservative");

    assertThat(click(STALE_READS, null)).hasSize(1);
    assertThat(click(STALE_READS, null)).hasSize(1);
  }

  @Test
  void secondClickAfterQuorumIsBackUndoesBoth() throws Exception {
    loseQuorumUnder("conservative");
    click(STALE_READS, null);
    assertThat(positions).containsEntry(SHED_NORMAL, FORCED_OFF);
    health = Degradations.health(true, 5);
    policy = BuiltInPolicy.fullServiceTable();

    click(STALE_READS, null);

    assertThat(positions.values()).containsOnly(AUTO);
  }

  @ParameterizedTest
  @MethodSource("policies")
  void secondClickAlwaysGoesBackToAuto(String name) throws PolicyFaultException {
    click(DegradeSwitch.READ_ONLY, null);
    loseQuorumUnder(name);

    assertThat(click(DegradeSwitch.READ_ONLY, null))
        .extracting(ForceSwitch::position)
        .containsExactly(AUTO);
  }
}
