package io.lifeboat.cluster.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Seeds;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.AlarmWatch;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.RunResult;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The first plans of {@code lifeboat hunt --seed 1} on real clusters, every third one with Paxos.
 * {@code -Dcampaigns=N} asks for more.
 */
@Timeout(600)
@Tag("integration")
class RandomFaultsTest {
  static LongStream seeds() {
    return LongStream.rangeClosed(1, Seeds.count("campaigns", 9));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void randomFaultsViolateNoGuarantee(long seed) throws Exception {
    EngineKind engine = seed % 3 == 0 ? EngineKind.PAXOS : EngineKind.ATOMIX;
    Plan plan = new PlanGenerator(engine, false, null).generate(seed);
    Scenario scenario = plan.scenario();

    List<FactRecord> facts = Collections.synchronizedList(new ArrayList<>());
    RunResult result =
        new ScenarioRunner(EmbeddedCluster::new, RunLimits.DEFAULT.withOutcomeMs(60_000))
            .runWithDetails(scenario, scenario.config(seed), facts::add, true);

    assertThat(result.report().obstacle()).isNull();
    assertThat(result.report().operations().acknowledgedWrites()).isPositive();
    // The preview and the alarms belong to the console.
    assertThat(Oracles.judge(result, List.copyOf(facts), (_, _) -> Long.MAX_VALUE, AlarmWatch.NONE))
        .as(plan.toJson("random-faults", Map.of()))
        .isEmpty();
  }
}
