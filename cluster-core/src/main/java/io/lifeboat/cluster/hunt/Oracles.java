package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.scenario.AlarmWatch;
import io.lifeboat.cluster.scenario.RunResult;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Judges a run by its checks and its facts. */
final class Oracles {
  private static final String STEPS_CARRIED_OUT = "steps-carried-out";

  private Oracles() {}

  /** The symptoms of a run, with the gravest first. */
  static List<Symptom> judge(
      RunResult result,
      List<FactRecord> facts,
      List<AnswerOracle.Answer> answers,
      LossPreview preview,
      AlarmWatch alarms) {
    return Stream.concat(
            Symptom.of(result, guaranteeChecks(result, facts)).stream(),
            judge(facts, answers, preview, alarms).stream())
        .sorted(Comparator.comparing(Symptom::kind))
        .toList();
  }

  /**
   * The symptoms that the facts and the answers to the probe prove; none if some facts are missing.
   */
  static List<Symptom> judge(
      List<FactRecord> facts,
      List<AnswerOracle.Answer> answers,
      LossPreview preview,
      AlarmWatch alarms) {
    if (facts.stream().anyMatch(record -> record.fact() instanceof Fact.FactsDropped)) {
      return List.of();
    }
    return Stream.of(
            AnswerOracle.judge(facts, answers),
            CopyOracle.judge(facts),
            QuorumOracle.judge(facts),
            new LossOracle(facts).judge(preview),
            RefusalOracle.judge(facts),
            SwitchOracle.judge(facts),
            WorkerOracle.judge(facts),
            AlarmOracle.judge(facts, alarms))
        .flatMap(List::stream)
        .toList();
  }

  /** The checks that must hold. Drawn steps may be refused, and a recovery may lose writes. */
  static List<CheckResult> guaranteeChecks(RunResult result, List<FactRecord> facts) {
    LossOracle losses = new LossOracle(facts);
    return result.report().checks().stream()
        .filter(check -> !check.name().equals(STEPS_CARRIED_OUT))
        .filter(check -> !losses.explains(check.name(), result.report().operations()))
        .toList();
  }

  /** Whether an automatic repair caused the fact. */
  static boolean isAutomatic(FactRecord record) {
    CommandId cause = record.cause();
    return cause != null && cause.value().startsWith("repair-");
  }
}
