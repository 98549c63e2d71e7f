package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.ScenarioReport;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.console.application.scenario.ConsoleAlarmWatch;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The checks of every incident's scenario hold. {@code -Dincident.runs=10} plays more seeds, and
 * {@code -Dincident.names=REGEX} selects incidents.
 */
@Tag("slow")
@Timeout(300)
class IncidentScenariosTest {
  static Stream<Arguments> incidents() {
    return BuiltInIncidents.all().stream()
        .filter(incident -> incident.id().matches(System.getProperty("incident.names", ".*")))
        .flatMap(incident ->
            LongStream.rangeClosed(1, Integer.getInteger("incident.runs", 1))
                .mapToObj(seed -> Arguments.of(Named.of(incident.id(), incident), seed)));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("incidents")
  void scenarioShowsSymptomAndCure(Incident incident, long seed) throws InterruptedException {
    ScenarioRunner runner =
        new ScenarioRunner(EmbeddedCluster::new, RunLimits.DEFAULT, ConsoleAlarmWatch::new);
    ClusterConfig config = incident.scenario().config(seed).withTime(TimeMode.SIMULATED);

    ScenarioReport report = runner.run(incident.scenario(), config, _ -> {});

    assertThat(report.checks()).filteredOn(check -> check.verdict() != Verdict.HOLDS).isEmpty();
  }
}
