package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import java.util.List;

/** None of these alarms was raised while the scenario's clock ran, or is active at its end. */
record AlarmNotRaised(List<String> alarms) implements Check {
  static final String NAME = "alarm-not-raised";

  AlarmNotRaised {
    alarms = List.copyOf(alarms);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public CheckResult evaluate(RunEvidence run) {
    AlarmWatch.Seen seen = run.symptoms() == null ? null : run.symptoms().alarms();
    if (seen == null || run.factsMissing() > 0) {
      return new CheckResult(NAME, Verdict.NOT_KNOWN, "The alarms of the run are not known.");
    }
    List<String> raised =
        alarms.stream()
            .filter(alarm -> seen.raised().contains(alarm) || seen.active().contains(alarm))
            .toList();
    return raised.isEmpty()
        ? new CheckResult(NAME, Verdict.HOLDS, AlarmEvidence.of(alarms, "not raised"))
        : new CheckResult(NAME, Verdict.BROKEN, AlarmEvidence.of(raised, "raised"));
  }
}
