package io.lifeboat.cluster.degradation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.Treatment;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GatewayRulesTest {
  private static final ScriptEngines ENGINES = new ScriptEngines();
  private static final Health OVERLOADED = SampleHealth.OVERLOADED.health();
  private static final RequestClass BATCH_WRITE =
      new RequestClass(RequestKind.WRITE, RequestPriority.BATCH);

  private static Treatment atEntry(String body, Health health, @Nullable ServiceLevel level)
      throws Exception {
    String script = "function decide(r, h) " + body + " end";
    try (Policy policy = ENGINES.load(PolicySource.of("p", PolicyLanguage.LUA, script))) {
      PolicyResult answer = PolicyResult.of(policy, health);
      return GatewayRules.of(
              Decisions.decide(answer.table(), level, Map.of(), health),
              Decisions.decide(answer.withoutLoad(), level, Map.of(), health),
              health)
          .admissionDecision(BATCH_WRITE)
          .treatment();
    }
  }

  private static String when(String condition, Treatment treatment) {
    return "return %s and '%s' or 'FULL'".formatted(condition, treatment);
  }

  @Test
  void classYieldsOnlyWhenCausedByLoad() throws Exception {
    for (Treatment each : new Treatment[] {Treatment.QUEUED, Treatment.SHED}) {
      assertThat(atEntry(when("h.queueDepth > 200", each), OVERLOADED, null))
          .isEqualTo(Treatment.FULL);
      assertThat(atEntry(when("h.quorumMargin < 3", each), OVERLOADED, null)).isEqualTo(each);
    }
  }

  @Test
  void readOnlyAndChosenLevelsNeverYield() throws Exception {
    assertThat(atEntry(when("h.queueDepth > 200", Treatment.READ_ONLY), OVERLOADED, null))
        .isEqualTo(Treatment.READ_ONLY);
    assertThat(
            atEntry(when("h.queueDepth > 200", Treatment.SHED), OVERLOADED, ServiceLevel.REDUCED))
        .isEqualTo(Treatment.SHED);
  }

  @Test
  void sheddingWithoutQueueIsStrict() throws Exception {
    assertThat(
            atEntry(when("h.p99Millis > 1", Treatment.SHED), SampleHealth.HEALTHY.health(), null))
        .isEqualTo(Treatment.SHED);
  }

  @Test
  void faultWithoutLoadKeepsTableStrict() throws Exception {
    assertThat(atEntry("if h.queueDepth > 0 then return 'SHED' end", OVERLOADED, null))
        .isEqualTo(Treatment.SHED);
  }
}
