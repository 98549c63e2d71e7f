package io.lifeboat.cluster.checker;

import static io.lifeboat.cluster.text.English.count;

import org.jspecify.annotations.Nullable;

/**
 * The verdict on one safety property so far.
 *
 * @param compared how many comparisons confirmed the property: terms with a leader (Election
 *     Safety), reports of a leader's log (Leader Append-Only), pairs of logs or blocks with a
 *     common entry (Log Matching), leaders whose logs contained everything committed before (Leader
 *     Completeness), digests that another replica had reported too (State Machine Safety)
 * @param from the lowest term (Election Safety, Leader Append-Only, Leader Completeness) or index
 *     (the others) that was compared; 0 when nothing was
 * @param to the highest such term or index
 * @param missing how many facts are missing from what was observed
 * @param contradiction the first violation, or null
 * @param brokenAtMicros when it was found, or null
 */
public record SafetyFinding(
    SafetyProperty property,
    long compared,
    long from,
    long to,
    long missing,
    @Nullable Contradiction contradiction,
    @Nullable Long brokenAtMicros) {

  static SafetyFinding none(SafetyProperty property) {
    return new SafetyFinding(property, 0, 0, 0, 0, null, null);
  }

  SafetyFinding withConfirmedRange(long lowest, long highest) {
    return new SafetyFinding(
        property,
        compared + 1,
        compared == 0 ? lowest : Math.min(from, lowest),
        Math.max(to, highest),
        missing,
        contradiction,
        brokenAtMicros);
  }

  SafetyFinding withMissing(long count) {
    return new SafetyFinding(
        property, compared, from, to, missing + count, contradiction, brokenAtMicros);
  }

  /** Keeps the first violation. */
  SafetyFinding withViolation(Contradiction what, long atMicros) {
    return contradiction != null
        ? this
        : new SafetyFinding(property, compared, from, to, missing, what, atMicros);
  }

  /**
   * A broken property stays broken. Without any comparison the verdict is not known. Election
   * Safety is also not known when facts are missing, because they may contain a second leader.
   */
  public Verdict verdict() {
    if (contradiction != null) {
      return Verdict.BROKEN;
    }
    boolean leaderMissed = property == SafetyProperty.ELECTION_SAFETY && missing > 0;
    return compared == 0 || leaderMissed ? Verdict.NOT_KNOWN : Verdict.HOLDS;
  }

  /** The evidence in one or two English sentences. */
  public String describe() {
    if (contradiction != null) {
      return contradiction.describe();
    }
    String gap = CheckResult.describeGap(missing);
    return (compared == 0 ? describeMissingEvidence() : describeEvidence()) + gap;
  }

  private String describeMissingEvidence() {
    return switch (property) {
      case ELECTION_SAFETY -> "No leader was observed.";
      case LEADER_APPEND_ONLY -> "No leader's log was observed twice.";
      case LOG_MATCHING -> "No two logs with a common entry were observed.";
      case LEADER_COMPLETENESS ->
          "No leader's log was observed after an earlier term had committed entries.";
      case ONE_DECREE_PER_SLOT -> "No two nodes reported the same slots.";
      case STATE_MACHINE_SAFETY -> "No two replicas reported the same index.";
    };
  }

  private String describeEvidence() {
    String comparisons = count(compared, "comparison");
    return switch (property) {
      case ELECTION_SAFETY ->
          compared == 1
              ? "Term " + to + " had exactly one leader."
              : "%s terms from %s to %s had exactly one leader each.".formatted(compared, from, to);
      case LEADER_APPEND_ONLY ->
          "No leader removed or changed an entry of its log in %s (%s)."
              .formatted(formatTerms(), comparisons);
      case LOG_MATCHING ->
          "Logs that share an entry also share all earlier ones (%s up to index %s)."
              .formatted(comparisons, to);
      case LEADER_COMPLETENESS ->
          "The %s of %s had every entry that was known to be committed earlier."
              .formatted(compared == 1 ? "leader" : compared + " leaders", formatTerms());
      case ONE_DECREE_PER_SLOT ->
          "The nodes had the same decree in each slot (%s up to slot %s)."
              .formatted(comparisons, to);
      case STATE_MACHINE_SAFETY ->
          "Replicas at the same index had the same state (%s up to index %s)."
              .formatted(comparisons, to);
    };
  }

  private String formatTerms() {
    return from == to ? "term " + to : "terms " + from + " to " + to;
  }

  public CheckResult asCheck() {
    return new CheckResult(property.checkName(), verdict(), describe());
  }
}
