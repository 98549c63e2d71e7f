package io.lifeboat.console.application.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.degradation.DecisionTable;
import io.lifeboat.cluster.degradation.Decisions;
import io.lifeboat.cluster.degradation.Hysteresis;
import io.lifeboat.cluster.degradation.ServiceLevels;
import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.ServiceLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The shipped policies tick by tick, each fed with the service level that came of the tick before,
 * at 0, 1 and 2 requests a second and a little more. Both languages decide the same, as another
 * test shows.
 */
@Timeout(300)
class PolicyOverTimeTest {
  static final List<String> NAMES = BuiltInPolicies.NAMES;

  private static final ScriptEngines ENGINES = new ScriptEngines();
  private static final int TICK_MS = 100;
  private static final int WINDOW_S = 5;
  private static final int[] RATES = {0, 1, 2, 9, 19};

  /** The host of a policy, with a clock of its own. */
  private static final class Host {
    private final Policy policy;
    private final Hysteresis steadying = new Hysteresis(500);
    private ServiceLevel level = ServiceLevel.NORMAL;
    private long nowMs;
    private long levelSinceMs;

    Host(Policy policy) {
      this.policy = policy;
    }

    /** Lets the policy decide for so long. */
    ServiceLevel pass(int seconds, Health measured) throws PolicyFaultException {
      for (long end = nowMs + seconds * 1_000L; nowMs < end; nowMs += TICK_MS) {
        Health health = with(measured, level, nowMs - levelSinceMs);
        PolicyTable steady = steadying.next(PolicyTable.of(policy, health), nowMs * 1_000);
        DecisionTable table = Decisions.decide(steady, null, Map.of(), health);
        ServiceLevel next = ServiceLevels.of(table);
        if (next != level) {
          level = next;
          levelSinceMs = nowMs;
        }
      }
      return level;
    }
  }

  private static Health with(Health measured, ServiceLevel level, long ageMs) {
    return new Health(
        measured.hasQuorum(),
        measured.leaderKnown(),
        measured.quorumMargin(),
        measured.commitLag(),
        measured.applyLag(),
        measured.queueDepth(),
        measured.checksumOk(),
        measured.p99Millis(),
        measured.errorRate(),
        measured.samples(),
        measured.staleMillis(),
        measured.diskFreeRatio(),
        level,
        ageMs);
  }

  /** Three nodes at this rate; the slowest answer of the window took so long. */
  private static Health sound(int perSecond, double slowestMillis) {
    int samples = perSecond * WINDOW_S;
    return new Health(
        true, true, 1, 0, 0, 0, true, slowestMillis, 0, samples, 0, 0.6, ServiceLevel.NORMAL, 0);
  }

  private static Health withoutQuorum(int perSecond) {
    int samples = perSecond * WINDOW_S;
    double errors = samples == 0 ? 0 : 1;
    return new Health(
        false, false, -1, 0, 0, 0, true, 0, errors, samples, 9_000, 0.6, ServiceLevel.NORMAL, 0);
  }

  @ParameterizedTest
  @FieldSource("NAMES")
  void healthyClusterReturnsToNormalAfterOutage(String name) throws PolicyFaultException {
    for (int rate : RATES) {
      try (Policy policy = ENGINES.load(BuiltInPolicies.source(name, PolicyLanguage.LUA))) {
        Host host = new Host(policy);
        assertThat(host.pass(1, sound(rate, 5)))
            .as("%d/s at first", rate)
            .isEqualTo(ServiceLevel.NORMAL);
        assertThat(host.pass(20, withoutQuorum(rate))).isNotEqualTo(ServiceLevel.NORMAL);
        assertThat(host.pass(15, sound(rate, 5)))
            .as("%d/s afterwards", rate)
            .isEqualTo(ServiceLevel.NORMAL);
      }
    }
  }

  @ParameterizedTest
  @FieldSource("NAMES")
  void singleSlowResponseAtLowRateDoesNotDegrade(String name) throws PolicyFaultException {
    for (int rate : RATES) {
      try (Policy policy = ENGINES.load(BuiltInPolicies.source(name, PolicyLanguage.LUA))) {
        assertThat(new Host(policy).pass(5, sound(rate, rate == 0 ? 0 : 4_000)))
            .as("%d/s", rate)
            .isEqualTo(ServiceLevel.NORMAL);
      }
    }
  }

  @Test
  void costFirstResumesBatchWorkAfterTenSeconds() throws PolicyFaultException {
    try (Policy policy = ENGINES.load(BuiltInPolicies.source("cost-first", PolicyLanguage.LUA))) {
      Host host = new Host(policy);
      assertThat(host.pass(2, sound(100, 900))).isEqualTo(ServiceLevel.REDUCED);
      assertThat(host.pass(7, sound(100, 5))).isEqualTo(ServiceLevel.REDUCED);
      assertThat(host.pass(3, sound(100, 5))).isEqualTo(ServiceLevel.NORMAL);
    }
  }
}
