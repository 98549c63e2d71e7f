package io.lifeboat.console.cli.hunt;

import io.lifeboat.cluster.hunt.Finding;
import io.lifeboat.cluster.hunt.Symptom;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.Text;

/** Describes a finding. */
final class FindingFormatter {
  /** The evidence of a check can list many keys; a scenario's description has a limit. */
  private static final int MAX_EVIDENCE_CHARS = 400;

  private FindingFormatter() {}

  /** What went wrong. The evidence of a check is in English, as in the output of a run. */
  static Text describeSymptom(Symptom symptom) {
    String evidence = truncate(symptom.evidence());
    return switch (symptom.kind()) {
      case SAFETY, RECOVERY -> Text.of(HuntMsg.CHECK_BROKEN, symptom.subject(), evidence);
      case REPAIR_COST_COPY -> Text.of(HuntMsg.REPAIR_COST_COPY, evidence);
      case UNSAFE_DAMAGE -> Text.of(HuntMsg.UNSAFE_DAMAGE, evidence);
      case LOSS_MISCOUNTED -> Text.of(HuntMsg.LOSS_MISCOUNTED, evidence);
      case LOSS_UNANNOUNCED -> Text.of(HuntMsg.LOSS_UNANNOUNCED, evidence);
      case REPAIR_COST_QUORUM -> Text.of(HuntMsg.REPAIR_COST_QUORUM, evidence);
      case FALSE_QUARANTINE -> Text.of(HuntMsg.FALSE_QUARANTINE, evidence);
      case REFUSAL_HAD_EFFECT -> Text.of(HuntMsg.REFUSAL_HAD_EFFECT, evidence);
      case WRONG_REPLICA_ANSWERED -> Text.of(HuntMsg.WRONG_REPLICA_ANSWERED, evidence);
      case SWITCH_CONTRADICTED -> Text.of(HuntMsg.SWITCH_CONTRADICTED, evidence);
      case LEASE_BROKEN -> Text.of(HuntMsg.LEASE_BROKEN, evidence);
      case FAILURE_UNANNOUNCED -> Text.of(HuntMsg.FAILURE_UNANNOUNCED, evidence);
      case STALE_ALARM -> Text.of(HuntMsg.STALE_ALARM, evidence);
      case SERVICE_LOST -> Text.of(HuntMsg.SERVICE_LOST, evidence);
      case BAD_BACKUP -> Text.of(HuntMsg.BAD_BACKUP, evidence);
      case FAILURE_NOT_TOLERATED -> Text.of(HuntMsg.FAILURE_NOT_TOLERATED, evidence);
      case ENDLESS_COMMAND -> Text.of(HuntMsg.ENDLESS_COMMAND, symptom.subject());
      case STACK_TRACE ->
          symptom.variant().isEmpty()
              ? Text.of(HuntMsg.STACK_TRACE_PLAIN, symptom.subject())
              : Text.of(HuntMsg.STACK_TRACE, symptom.subject(), symptom.variant());
    };
  }

  /** Its size, and how often it was reproduced. */
  static Text figures(Finding finding) {
    Text steps = Text.of(HuntMsg.STEPS, finding.plan().size(), finding.drawnSteps());
    return finding.tried() == 0
        ? Text.of(HuntMsg.NOT_REPRODUCED_YET, steps)
        : Text.of(HuntMsg.REPRODUCED, steps, finding.reproduced(), finding.tried());
  }

  private static String truncate(String evidence) {
    String line = PlainLine.of(evidence);
    return line.length() <= MAX_EVIDENCE_CHARS ? line : line.substring(0, MAX_EVIDENCE_CHARS) + "…";
  }
}
