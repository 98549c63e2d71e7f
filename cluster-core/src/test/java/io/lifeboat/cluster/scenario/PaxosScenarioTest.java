package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.TimeMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

@Timeout(1_800)
@Tag("integration")
class PaxosScenarioTest {
  private static final Logger LOG = LoggerFactory.getLogger(PaxosScenarioTest.class);

  @Test
  void replacesLostLeaderAndRunsPaxosSafetyCheck() throws Exception {
    ScenarioReport report =
        Campaign.hold(
            Campaign.scenario(Campaign.LEADER_LOSS).withAlgorithm(Algorithm.PAXOS),
            7,
            TimeMode.SIMULATED);
    assertThat(report.algorithm()).isEqualTo("paxos");
    assertThat(report.checks())
        .extracting(CheckResult::name)
        .contains("one-decree-per-slot")
        .doesNotContain("log-matching");
    assertThat(report.failovers()).anyMatch(each -> each.cause() == FailoverCause.KILL);
  }

  @Test
  void detectsUnsupportedStepBeforeRun() throws Exception {
    Step step =
        Campaign.scenario("{\"atMs\": 0, \"do\": \"remove-node\", \"target\": \"n1\"}")
            .steps()
            .getFirst();
    assertThat(step.notOfferedBy(EngineKind.PAXOS, Placement.THREADS))
        .contains(Explanation.PAXOS_FIXED_MEMBERS);
    assertThat(step.notOfferedBy(EngineKind.ATOMIX, Placement.THREADS)).isEmpty();
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 100);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("slow")
  void losesNoAcknowledgedWrite(int seed) throws Exception {
    Scenario scenario = Campaign.scenario(Campaign.STEPS.get(seed % Campaign.STEPS.size()));

    Campaign.hold(scenario.withAlgorithm(Algorithm.PAXOS), seed, TimeMode.SIMULATED);
  }

  @Test
  @Tag("bench")
  void failoverTimeIsComparableToRaft() throws Exception {
    Scenario silent = Campaign.scenario(Campaign.LEADER_LOSS.replace("kill", "isolate"));
    Map<Algorithm, List<Double>> times = new EnumMap<>(Algorithm.class);
    for (int seed = 1; seed <= 10; seed++) {
      for (Algorithm algorithm : Algorithm.values()) {
        times
            .computeIfAbsent(algorithm, each -> new ArrayList<>())
            .add(
                Campaign.hold(silent.withAlgorithm(algorithm), seed, TimeMode.REAL)
                    .failovers()
                    .getFirst()
                    .firstClientSuccessMs());
      }
    }
    times.forEach((algorithm, ms) ->
        LOG.warn("{}: median {} ms, max {} ms", algorithm, median(ms), Collections.max(ms)));
    assertThat(median(times.get(Algorithm.PAXOS)) / median(times.get(Algorithm.RAFT)))
        .isLessThan(1.3);
  }

  private static double median(List<Double> values) {
    return new Spread(values).median().orElseThrow();
  }
}
