package io.lifeboat.console.application.state;

import io.lifeboat.cluster.checker.linearizability.HistoryConflict;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The verdicts on Raft's safety properties (Figure 3) and on linearizability, in the order of
 * {@link Property}. A violated property stays violated for the run.
 *
 * @param conflict the operations without a legal order; null unless linearizability is violated
 */
public record SafetyState(List<PropertyResult> judgements, @Nullable HistoryConflict conflict) {

  /** The properties in Raft's Figure 3, and linearizability. */
  public enum Property {
    ELECTION_SAFETY,
    LEADER_APPEND_ONLY,
    LOG_MATCHING,
    LEADER_COMPLETENESS,
    /** With Paxos, replaces the four properties above. */
    ONE_DECREE_PER_SLOT,
    STATE_MACHINE_SAFETY,
    /**
     * Each operation takes effect at one moment between its call and its response (Herlihy and
     * Wing).
     */
    LINEARIZABILITY;

    public boolean appliesTo(Algorithm algorithm) {
      return switch (this) {
        case STATE_MACHINE_SAFETY, LINEARIZABILITY -> true;
        case ONE_DECREE_PER_SLOT -> algorithm == Algorithm.PAXOS;
        case ELECTION_SAFETY, LEADER_APPEND_ONLY, LOG_MATCHING, LEADER_COMPLETENESS ->
            algorithm == Algorithm.RAFT;
      };
    }
  }

  /** The three values of a verdict. */
  public enum Verdict {
    /** Comparisons were made and found no violation. */
    HOLDS,
    BROKEN,
    /** There was no comparison yet, or the facts do not suffice. */
    NOT_KNOWN
  }

  /**
   * The verdict on one property.
   *
   * @param evidence one sentence with the comparisons or the violation
   * @param sequences the facts that prove the violation; empty without one
   * @param brokenAtMicros when the violation was found, or null
   */
  public record PropertyResult(
      Property property,
      Verdict verdict,
      Text evidence,
      List<Long> sequences,
      @Nullable Long brokenAtMicros) {
    public PropertyResult {
      sequences = List.copyOf(sequences);
    }
  }

  /** The verdicts before any fact. */
  public static final SafetyState NONE = new SafetyState(List.of(), null);

  public SafetyState {
    judgements = List.copyOf(judgements);
  }

  /** The verdict on a property; not known when there is none. */
  public Verdict verdict(Property property) {
    return judgements.stream()
        .filter(result -> result.property() == property)
        .map(PropertyResult::verdict)
        .findFirst()
        .orElse(Verdict.NOT_KNOWN);
  }

  public boolean hasViolation() {
    for (PropertyResult result : judgements) {
      if (result.verdict() == Verdict.BROKEN) {
        return true;
      }
    }
    return false;
  }
}
