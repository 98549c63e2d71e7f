package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.LeaderlessService;
import io.lifeboat.cluster.checker.OperationCounter;
import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.checker.Verdict;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks that say what an incident is, each with a run that must break it. */
class SymptomChecksTest {
  static RunEvidence evidence(Symptoms symptoms, long lateMs) {
    return evidence(symptoms, lateMs, new WorkCheck.Work(0, 0, 0, 0));
  }

  static RunEvidence evidence(Symptoms symptoms, long lateMs, WorkCheck.Work work) {
    return new RunEvidence(
        SafetyChecker.start(),
        new CheckResult("digests-agree", Verdict.HOLDS, ""),
        null,
        "",
        0L,
        new OperationCounter().totals(),
        new LeaderlessService(),
        0,
        null,
        "",
        lateMs,
        List.of(),
        true,
        List.of(),
        symptoms,
        work);
  }

  private static Verdict verdict(String check, Symptoms symptoms, long lateMs)
      throws BadScenarioException {
    Located written = Located.parse("test", check);
    return ObjectReader.strictly("test", mistakes -> Checks.read(written, mistakes))
        .orElseThrow()
        .evaluate(evidence(symptoms, lateMs))
        .verdict();
  }

  @ParameterizedTest
  @CsvSource({
    "3, 5000, 0, HOLDS",
    "2, 5000, 0, BROKEN",
    "6, 5000, 0, BROKEN",
    "3, 4999, 0, BROKEN",
    "6, 5000, 2000, NOT_KNOWN"
  })
  void countsLeaderChanges(long elections, long quietMs, long lateMs, Verdict expected)
      throws BadScenarioException {
    String check =
        "{\"name\": \"leader-changes\", \"atLeast\": 3, \"atMost\": 5, \"quietLastMs\": 5000}";

    assertThat(
            verdict(check, new Symptoms(elections, quietMs, null, ServiceAccount.EMPTY, 0), lateMs))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "no-leader, node-down, true, HOLDS",
    "node-down, node-down, false, BROKEN",
    "no-leader, no-leader, false, HOLDS",
    "no-leader, no-leader, true, BROKEN"
  })
  void findsAlarms(String raised, String active, boolean cleared, Verdict expected)
      throws BadScenarioException {
    String check =
        "{\"name\": \"alarm-raised\", \"alarms\": [\"No Leader\"], \"cleared\": %s}"
            .formatted(cleared);
    Symptoms seen =
        new Symptoms(
            0, 0, new AlarmWatch.Seen(Set.of(raised), Set.of(active)), ServiceAccount.EMPTY, 0);

    assertThat(verdict(check, seen, 0)).isEqualTo(expected);
  }

  @Test
  void unwatchedAlarmsAreNotKnown() throws BadScenarioException {
    String check = "{\"name\": \"alarm-raised\", \"alarms\": [\"no-leader\"]}";

    assertThat(verdict(check, new Symptoms(0, 0, null, ServiceAccount.EMPTY, 0), 0))
        .isEqualTo(Verdict.NOT_KNOWN);
  }
}
