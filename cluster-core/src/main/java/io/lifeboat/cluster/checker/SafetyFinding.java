package io.lifeboat.cluster.checker;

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
    String gap = missing > 0 ? " But " + missing + " facts are missing." : "";
    return (compared == 0 ? describeMissingEvidence() : describeEvidence()) + gap;
  }

  private String describeMissingEvidence() {
    return switch (property) {
      case ELECTION_SAFETY -> "No leader was observed.";
      case LEADER_APPEND_ONLY -> "No leader's log was looked at twice.";
      case LOG_MATCHING -> "No two logs with a common entry were observed.";
      case LEADER_COMPLETENESS ->
          "No leader's log was seen after something was committed in an earlier term.";
      case ONE_DECREE_PER_SLOT -> "No two nodes reported the same slots.";
      case STATE_MACHINE_SAFETY -> "No two replicas reported the same index.";
    };
  }

  private String describeEvidence() {
    return switch (property) {
      case ELECTION_SAFETY ->
          compared == 1
              ? "One term had a leader: " + to + "."
              : "%s terms had a leader, from %s to %s, each of them one."
                  .formatted(compared, from, to);
      case LEADER_APPEND_ONLY ->
          "In %s looks at the log of a leader, in %s, it had all that it had before."
              .formatted(compared, formatTerms());
      case LOG_MATCHING ->
          compared
              + " comparisons of logs with a common entry, up to index "
              + to
              + ", found nothing different before it.";
      case LEADER_COMPLETENESS ->
          (compared == 1
                  ? "The log of the leader of "
                  : "The logs of " + compared + " leaders, of ")
              + formatTerms()
              + ", had what was known to be committed before.";
      case ONE_DECREE_PER_SLOT ->
          compared + " comparisons of two nodes, up to slot " + to + ", found the same decrees.";
      case STATE_MACHINE_SAFETY ->
          compared + " comparisons of replicas at the same index, up to " + to + ", were equal.";
    };
  }

  private String formatTerms() {
    return from == to ? "term " + to : "terms " + from + " to " + to;
  }

  public CheckResult asCheck() {
    return new CheckResult(property.checkName(), verdict(), describe());
  }
}
