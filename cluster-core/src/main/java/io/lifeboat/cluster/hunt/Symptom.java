package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.scenario.Check;
import io.lifeboat.cluster.scenario.RecoveryResult;
import io.lifeboat.cluster.scenario.RunResult;
import io.lifeboat.cluster.scenario.StepReport;
import java.util.ArrayList;
import java.util.List;

/**
 * How a run broke a promise.
 *
 * @param subject the name of the check or the kind, the exception, or the step whose command did
 *     not end
 * @param variant what distinguishes faults with the same subject; may be empty
 * @param evidence in English: the check's sentences, or the whole stack trace
 */
public record Symptom(Kind kind, String subject, String variant, String evidence) {
  /** The kinds, with the gravest first. */
  public enum Kind {
    /** A check other than {@code recovers} is broken. */
    SAFETY,
    WRONG_REPLICA_ANSWERED,
    REPAIR_COST_COPY,
    UNSAFE_DAMAGE,
    LOSS_MISCOUNTED,
    LOSS_UNANNOUNCED,
    REPAIR_COST_QUORUM,
    FALSE_QUARANTINE,
    REFUSAL_HAD_EFFECT,
    SWITCH_CONTRADICTED,
    LEASE_BROKEN,
    RECOVERY,
    SERVICE_LOST,
    BAD_BACKUP,
    FAILURE_NOT_TOLERATED,
    FAILURE_UNANNOUNCED,
    STALE_ALARM,
    ENDLESS_COMMAND,
    STACK_TRACE
  }

  /** Equal for symptoms that count as the same finding. */
  String signature() {
    return kind + " " + subject + " " + variant;
  }

  /**
   * Whether a run with this symptom reproduces the other. One lost write breaks several checks, and
   * chance decides which of them notices it first.
   */
  boolean reproduces(Symptom other) {
    return kind == Kind.SAFETY ? other.kind == kind : signature().equals(other.signature());
  }

  /** A symptom that is named after its kind. */
  static Symptom of(Kind kind, String variant, String evidence) {
    return new Symptom(kind, Json.externalName(kind), variant, evidence);
  }

  /** The symptoms that a run's result shows, given the checks that must hold. */
  static List<Symptom> of(RunResult result, List<CheckResult> checks) {
    List<Symptom> symptoms = new ArrayList<>();
    checks.stream()
        .filter(
            check -> check.verdict() == Verdict.BROKEN && !check.name().equals(Check.Recovers.NAME))
        .findFirst()
        .ifPresent(
            check -> symptoms.add(new Symptom(Kind.SAFETY, check.name(), "", check.evidence())));
    result.recoveries().stream()
        .filter(RecoveryResult::isViolation)
        .findFirst()
        .ifPresent(failed ->
            symptoms.add(
                new Symptom(
                    Kind.RECOVERY,
                    Check.Recovers.NAME,
                    Json.externalName(failed.reached()),
                    failed.evidence())));
    // A run that ended at a broken check did not wait for its commands.
    if (symptoms.isEmpty() && !isOverloaded(result) && !result.unanswered().isEmpty()) {
      StepReport step = result.unanswered().getFirst();
      symptoms.add(new Symptom(Kind.ENDLESS_COMMAND, step.word(), "", step.detail()));
    }
    return symptoms;
  }

  private static boolean isOverloaded(RunResult result) {
    return result.threadsLateMs() * 2 > result.report().durationMs();
  }
}
