package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.model.RequestPriority.BATCH;
import static io.lifeboat.cluster.model.RequestPriority.CRITICAL;
import static io.lifeboat.cluster.model.RequestPriority.NORMAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.account.AccountSamples;
import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestCounts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks on what clients got, each with a run that must break it. */
class ClientChecksTest {
  /** The clock starts at 10 s. Then come shedding, an outage, and requests that stay open. */
  static final Symptoms RUN =
      new Symptoms(
          0,
          0,
          new AlarmWatch.Seen(Set.of("node-down"), Set.of()),
          AccountSamples.accountOf(
              List.of(
                  new DueRequests(
                      5_000,
                      CRITICAL,
                      new RequestCounts(9, 0, 0, 0, 9, 0, 0),
                      Latencies.NONE,
                      null,
                      null),
                  new DueRequests(
                      10_000,
                      CRITICAL,
                      new RequestCounts(100, 90, 10, 0, 0, 0, 0),
                      new Latencies(Map.of(5L, 98L, 130L, 2L)),
                      null,
                      null),
                  new DueRequests(
                      10_000,
                      BATCH,
                      new RequestCounts(100, 0, 0, 100, 0, 0, 0),
                      Latencies.NONE,
                      null,
                      null),
                  new DueRequests(
                      11_000,
                      NORMAL,
                      new RequestCounts(100, 0, 0, 0, 0, 0, 100),
                      Latencies.NONE,
                      null,
                      null),
                  new DueRequests(
                      12_000,
                      NORMAL,
                      new RequestCounts(100, 0, 0, 0, 0, 0, 0),
                      Latencies.NONE,
                      null,
                      null))),
          10_000_000);

  private static CheckResult evaluate(String name, String fields, long lateMs)
      throws BadScenarioException {
    String check = "{\"name\": \"" + name + "\", " + fields + "}";
    Located written = Located.parse("test", check);
    return ObjectReader.strictly("test", mistakes -> Checks.read(written, mistakes))
        .orElseThrow()
        .evaluate(SymptomChecksTest.evidence(RUN, lateMs));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          served-at-least  | "percent": 25                           | HOLDS
          served-at-least  | "percent": 50                           | NOT_KNOWN
          served-at-least  | "percent": 50.1                         | BROKEN
          served-at-least  | "percent": 100, "priority": "Critical"  | HOLDS
          served-at-least  | "percent": 50, "toMs": 1000             | HOLDS
          served-at-least  | "percent": 1, "fromMs": 900, "toMs": 2000 | BROKEN
          served-at-least  | "percent": 0, "fromMs": 3000            | NOT_KNOWN
          latency-at-most  | "ms": 130, "toMs": 1000                 | HOLDS
          latency-at-most  | "ms": 125, "toMs": 1000                 | NOT_KNOWN
          latency-at-most  | "ms": 120, "toMs": 1000                 | BROKEN
          latency-at-most  | "ms": 5, "percentile": 98, "toMs": 1000 | HOLDS
          latency-at-most  | "ms": 60000, "toMs": 2000               | BROKEN
          latency-at-most  | "ms": 100, "fromMs": 2000               | NOT_KNOWN
          latency-at-most  | "ms": 100, "priority": "batch"          | NOT_KNOWN
          alarm-not-raised | "alarms": ["no-leader"]                 | HOLDS
          alarm-not-raised | "alarms": ["no-leader", "Node down"]    | BROKEN
          """)
  void judgesRun(String name, String fields, Verdict expected) throws BadScenarioException {
    assertThat(evaluate(name, fields, 0).verdict()).isEqualTo(expected);
  }

  @Test
  void evidenceNamesRequestsAndLimit() throws BadScenarioException {
    assertThat(evaluate("served-at-least", "\"percent\": 99.9, \"toMs\": 2000", 0).evidence())
        .isEqualTo(
            "Of the requests from 0 to 2000 ms, 33.33 % were served (100 of 300); the minimum is"
                + " 99.9 %.");
  }

  @Test
  void missOnBusyMachineIsNotKnown() throws BadScenarioException {
    assertThat(evaluate("served-at-least", "\"percent\": 99", 2_000).verdict())
        .isEqualTo(Verdict.NOT_KNOWN);
  }

  @Test
  void timeThatEndsBeforeItStartsIsRefused() {
    assertThatThrownBy(
            () -> evaluate("served-at-least", "\"percent\": 9, \"fromMs\": 5, \"toMs\": 5", 0))
        .hasMessageContaining("toMs");
  }
}
