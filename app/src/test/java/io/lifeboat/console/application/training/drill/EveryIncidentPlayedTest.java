package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.console.application.scenario.ConsoleAlarmWatch;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Every incident on real clusters. They mostly wait, so several run at once. {@code
 * -Dincident.runs=10} repeats the scenarios, and {@code -Dincident.names=REGEX} selects some.
 */
@Tag("slow")
@Timeout(7_200)
class EveryIncidentPlayedTest {
  private static final Logger log = LoggerFactory.getLogger(EveryIncidentPlayedTest.class);
  private static final int AT_ONCE = Integer.getInteger("incident.atOnce", 3);

  private interface Play<T> {
    T run(Incident incident, long seed) throws Exception;
  }

  private static <T> Map<String, T> playAll(int runs, Play<T> play) throws Exception {
    Map<String, Future<T>> started = new TreeMap<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE)) {
      for (long seed : LongStream.rangeClosed(1, runs).toArray()) {
        for (Incident incident : BuiltInIncidents.all()) {
          if (incident.id().matches(System.getProperty("incident.names", ".*"))) {
            started.put(
                incident.id() + ", seed " + seed, pool.submit(() -> play.run(incident, seed)));
          }
        }
      }
    }
    Map<String, T> results = new TreeMap<>();
    for (Map.Entry<String, Future<T>> each : started.entrySet()) {
      results.put(each.getKey(), each.getValue().get());
    }
    return results;
  }

  @Test
  void scenarioShowsSymptomAndCure() throws Exception {
    ScenarioRunner runner =
        new ScenarioRunner(EmbeddedCluster::new, RunLimits.DEFAULT, ConsoleAlarmWatch::new);
    SoftAssertions softly = new SoftAssertions();
    playAll(
            Integer.getInteger("incident.runs", 1),
            (incident, seed) -> runner.run(incident.scenario(), seed, record -> {}))
        .forEach((name, report) -> {
          List<CheckResult> others =
              report.checks().stream().filter(check -> check.verdict() != Verdict.HOLDS).toList();
          log.warn("{}: {} {}", name, report.verdict(), others);
          softly.assertThat(others).as(name).isEmpty();
        });
    softly.assertAll();
  }
}
