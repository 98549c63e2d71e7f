package io.lifeboat.cluster.degradation.gateway;

import static io.lifeboat.cluster.model.ServiceLevel.NORMAL;
import static io.lifeboat.cluster.model.ServiceLevel.REDUCED;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.degradation.PolicyResult;
import io.lifeboat.cluster.degradation.ShippedScripts;
import io.lifeboat.cluster.degradation.gateway.SimulatedBurst.Defect;
import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.script.ScriptEngines;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestMix;
import io.lifeboat.cluster.model.SwitchPosition;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a steady overload must give with every policy. No figure depends on the machine. */
@Timeout(300)
@Tag("integration")
class OverloadTest {
  static final List<String> POLICIES =
      List.of("conservative", "availability-first", "cost-first", "built-in");

  private static final RequestMix MIXED = new RequestMix(10, 40, 0, 0, false);
  private static final ScriptEngines ENGINES = new ScriptEngines();

  record Load(int capacity, int offered, RequestMix mix) {
    SimulatedBurst burst() {
      return new SimulatedBurst(capacity, offered, mix);
    }
  }

  static Stream<Arguments> overloads() {
    List<Load> loads =
        List.of(
            new Load(1_000, 1_050, MIXED),
            new Load(1_000, 1_500, MIXED),
            new Load(1_000, 2_000, RequestMix.PLAIN),
            new Load(4_600, 5_050, MIXED),
            new Load(600, 5_000, MIXED),
            // Requests of normal priority would wait longer than their time limit.
            new Load(100, 700, MIXED));
    return POLICIES.stream().flatMap(name -> loads.stream().map(load -> Arguments.of(name, load)));
  }

  @ParameterizedTest
  @MethodSource("overloads")
  void steadyOverloadDegradesOnceAndUsesFullCapacity(String policy, Load load) throws Exception {
    SimulatedBurst burst = run(policy, load.burst());

    assertThat(burst.levels).containsExactly(REDUCED, NORMAL);
    assertThat(burst.outagesMs).isEmpty();
    assertThat(burst.shareOfCapacity()).isGreaterThan(0.95);
    assertThat(burst.criticalUnserved).isZero();
    assertThat(burst.notKnown).isZero();
    assertThat(burst.batchShed > 0).isEqualTo(load.mix.batchPercent() > 0);
  }

  @ParameterizedTest
  @FieldSource("POLICIES")
  void loadBelowCapacityCausesNoDegradation(String policy) throws Exception {
    assertThat(run(policy, new SimulatedBurst(1_000, 900, MIXED)).levels).isEmpty();
  }

  @ParameterizedTest
  @FieldSource("POLICIES")
  void criticalRequestsBeyondCapacityCauseNoOutage(String policy) throws Exception {
    SimulatedBurst burst = run(policy, new SimulatedBurst(200, 5_000, MIXED));

    assertThat(burst.levels).containsExactly(REDUCED, NORMAL);
    assertThat(burst.outagesMs).isEmpty();
    assertThat(burst.shareOfCapacity()).isGreaterThan(0.95);
    assertThat(burst.notKnown).isZero();
  }

  @ParameterizedTest
  @FieldSource("POLICIES")
  void killedLeaderCausesOutageOnlyDuringElection(String policy) throws Exception {
    for (int capacity : new int[] {1_000, 4_500}) {
      SimulatedBurst burst = new SimulatedBurst(capacity, 5_000, MIXED);
      burst.killsLeader = true;
      run(policy, burst);

      assertThat(burst.levels).containsExactly(REDUCED, NORMAL);
      assertThat(burst.outagesMs)
          .filteredOn(at ->
              at < SimulatedBurst.KILL_AT_MS
                  || at > SimulatedBurst.KILL_AT_MS + SimulatedBurst.ELECTION_MS)
          .isEmpty();
      assertThat(burst.shareOfCapacity()).isGreaterThan(0.95);
      assertThat(burst.criticalUnserved).isZero();
    }
  }

  @Test
  void forcedSwitchShedsEvenWithSpareCapacity() throws Exception {
    SimulatedBurst automatic = run("conservative", new SimulatedBurst(1_000, 1_200, MIXED));
    SimulatedBurst forced = new SimulatedBurst(1_000, 1_200, MIXED);
    forced.switches = Map.of(DegradeSwitch.SHED_BATCH, SwitchPosition.FORCED_ON);

    assertThat(automatic.batchServedInBurst).isPositive();
    assertThat(run("conservative", forced).batchServedInBurst).isZero();
  }

  @Test
  void detectsQueueThatNeverDrains() throws Exception {
    SimulatedBurst burst = new SimulatedBurst(1_000, 2_000, RequestMix.PLAIN);
    burst.defect = Defect.NO_CLASS_YIELDS;
    run("conservative", burst);

    assertThat(burst.outagesMs).isNotEmpty();
    assertThat(burst.shareOfCapacity()).isLessThan(0.9);
  }

  @Test
  void detectsFlappingPolicy() throws Exception {
    SimulatedBurst burst = new SimulatedBurst(1_000, 1_500, MIXED);
    burst.defect = Defect.POLICY_SEES_MOMENTARY_QUEUE;

    assertThat(run("conservative", burst).levels).hasSizeGreaterThan(4);
  }

  private static SimulatedBurst run(String name, SimulatedBurst burst) throws Exception {
    if (name.equals("built-in")) {
      return burst.run(PolicyResult::builtIn);
    }
    try (Policy policy = ENGINES.load(ShippedScripts.source(name))) {
      return burst.run(health -> PolicyResult.of(policy, health));
    }
  }
}
