package io.lifeboat.cluster.degradation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.HealthInput;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.Treatment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DecidingInputsTest {
  private static final RequestClass BATCH =
      new RequestClass(RequestKind.WRITE, RequestPriority.BATCH);

  private static Health health(int queue, double p99Millis, long lag) {
    return new Health(
        true, true, 1, lag, 0, queue, true, p99Millis, 0, 500, 0, 0.5, ServiceLevel.NORMAL, 0);
  }

  private static DecisionBasis basisAfter(Health... measurements) throws PolicyFaultException {
    DecidingInputs.Rules rules =
        health -> {
          Map<RequestClass, Treatment> table =
              new HashMap<>(BuiltInPolicy.fullServiceTable().treatments());
          table.put(
              BATCH,
              health.queueDepth() > 200 || health.p99Millis() > 1_000
                  ? Treatment.SHED
                  : Treatment.FULL);
          return new PolicyTable(table);
        };
    return after(rules, measurements).basisOf(BATCH);
  }

  @Test
  void namesOnlyInputThatDecides() throws Exception {
    DecisionBasis basis = basisAfter(health(190, 900, 0), health(231, 20, 70));

    assertThat(basis.inputs()).containsExactly(HealthInput.QUEUE_DEPTH);
  }

  @Test
  void namesNoInputWhenEachOfTwoSuffices() throws Exception {
    assertThat(basisAfter(health(0, 5, 0), health(231, 2_000, 0)).inputs()).isEmpty();
  }

  @Test
  void namesBothInputsWhenBothAreNeeded() throws Exception {
    assertThat(basisAfter(health(231, 2_000, 0), health(0, 5, 0)).inputs())
        .containsExactly(HealthInput.QUEUE_DEPTH, HealthInput.P99_MILLIS);
  }

  @Test
  void keepsBasisWhileAnswerStays() throws Exception {
    DecisionBasis basis =
        basisAfter(health(0, 5, 0), health(190, 5, 0), health(231, 5, 0), health(256, 5, 0));

    assertThat(basis.before()).isEqualTo(health(190, 5, 0));
    assertThat(basis.after()).isEqualTo(health(231, 5, 0));
  }

  @Test
  void firstAnswerHasNoEarlierMeasurement() throws Exception {
    assertThat(basisAfter(health(231, 5, 0)).before()).isNull();
  }

  @Test
  void firstAnswerIsComparedWithIdleCluster() throws Exception {
    assertThat(basisAfter(health(231, 900, 70)).inputs()).containsExactly(HealthInput.QUEUE_DEPTH);
  }

  private static Health troubled(boolean hasLeader, boolean isIntact, int queue, long staleMs) {
    return new Health(
        true, hasLeader, 1, 0, 0, queue, isIntact, 5, 0, 500, staleMs, 0.5, ServiceLevel.NORMAL, 0);
  }

  private static DecidingInputs after(DecidingInputs.Rules rules, Health... measurements)
      throws PolicyFaultException {
    DecidingInputs last = null;
    for (Health each : measurements) {
      last = DecidingInputs.of(rules, each, rules.table(each), last);
    }
    return Objects.requireNonNull(last);
  }

  @ParameterizedTest
  @EnumSource
  void reasonIsWhatKeepsSwitchOnAndNeverARecovery(PolicyLanguage language) throws Exception {
    String script =
        switch (language) {
          case LUA ->
              """
              function decide(r, h)
                if not h.leaderKnown then return "QUEUED" end
                if r.kind == "SCAN" and (not h.checksumOk or h.staleMillis > 1000) then
                  return "SHED"
                end
                return r.priority == "BATCH" and h.queueDepth > 200 and "SHED" or "FULL"
              end
              """;
          case PYTHON ->
              """
              def decide(r, h):
                  if not h.leaderKnown:
                      return "QUEUED"
                  if r.kind == "SCAN" and (not h.checksumOk or h.staleMillis > 1000):
                      return "SHED"
                  return "SHED" if r.priority == "BATCH" and h.queueDepth > 200 else "FULL"
              """;
        };
    try (Policy policy = new ScriptEngines().load(PolicySource.of("wary", language, script))) {
      DecidingInputs.Rules rules = health -> PolicyTable.of(policy, health);
      Health damaged = troubled(true, false, 0, 0);
      Health electing = troubled(false, false, 0, 0);

      DecidingInputs elected = after(rules, damaged, electing, damaged);
      assertThat(
              elected.basisOf(new RequestClass(RequestKind.SCAN, RequestPriority.NORMAL)).inputs())
          .containsExactly(HealthInput.CHECKSUM_OK);
      assertThat(elected.basisOf(BATCH).inputs()).containsExactly(HealthInput.LEADER_KNOWN);

      assertThat(after(rules, damaged, electing, damaged, troubled(true, false, 231, 0)).reasons())
          .isEqualTo(
              Map.of(
                  DegradeSwitch.PAUSE_SCANS, List.of(HealthInput.CHECKSUM_OK),
                  DegradeSwitch.SHED_BATCH, List.of(HealthInput.QUEUE_DEPTH)));

      // The answer stays the same, while its reason changes.
      Health both = troubled(true, false, 0, 2_000);
      assertThat(after(rules, damaged, both).reasons())
          .isEqualTo(Map.of(DegradeSwitch.PAUSE_SCANS, List.of()));
      assertThat(after(rules, damaged, both, troubled(true, true, 0, 2_000)).reasons())
          .isEqualTo(Map.of(DegradeSwitch.PAUSE_SCANS, List.of(HealthInput.STALE_MILLIS)));
    }
  }

  @Test
  void builtInRulesGiveEachSwitchItsOwnReason() throws Exception {
    assertThat(after(BuiltInPolicy::table, troubled(false, false, 231, 0)).reasons())
        .isEqualTo(
            Map.of(
                DegradeSwitch.SHED_BATCH, List.of(HealthInput.QUEUE_DEPTH),
                DegradeSwitch.QUEUE_WRITES, List.of(HealthInput.LEADER_KNOWN)));
  }

  @Test
  void eachInputRevertsItsOwnComponent() throws Exception {
    Health before =
        new Health(false, false, -1, 9, 9, 9, false, 9, 1, 9, 9, 1, ServiceLevel.REDUCED, 9);
    Health now = health(0, 5, 0);

    for (var component : Health.class.getRecordComponents()) {
      List<String> changing = new ArrayList<>();
      for (HealthInput input : HealthInput.values()) {
        if (!component
            .getAccessor()
            .invoke(input.revert(now, before))
            .equals(component.getAccessor().invoke(now))) {
          changing.add(input.name().replace("_", ""));
        }
      }
      assertThat(changing).containsExactly(component.getName().toUpperCase(Locale.ROOT));
    }
  }
}
