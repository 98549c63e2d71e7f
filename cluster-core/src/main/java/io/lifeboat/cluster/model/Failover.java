package io.lifeboat.cluster.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * One loss of a leader and the recovery from it, in milliseconds from the moment the leader was
 * lost. When no fact shows that moment, times count from the first fact that noticed the loss, and
 * {@code detectedMs} is 0. A duration that has not happened, or was not observed, is null.
 *
 * @param number 1, 2, 3 … within a run
 * @param cause why the leader was lost
 * @param lost the leader that was lost
 * @param lostTerm the term it led
 * @param leader the current leader, or null while there is none
 * @param startedAtMicros when the leader was lost, on the clock of the facts
 * @param detectedMs until another node first asked for votes or pre-votes
 * @param electedMs until another node was elected
 * @param firstCommitMs until the new leader committed its first entry
 * @param firstClientSuccessMs until a client's write was first acknowledged by the new leader
 * @param gap how client operations ended until then, or null when it is not known
 */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record Failover(
    int number,
    FailoverCause cause,
    NodeId lost,
    long lostTerm,
    @Nullable NodeId leader,
    long term,
    long startedAtMicros,
    @Nullable Double detectedMs,
    @Nullable Double electedMs,
    @Nullable Double firstCommitMs,
    @Nullable Double firstClientSuccessMs,
    @Nullable Gap gap) {

  /**
   * Client operations in the gap, which runs from the loss of the leader to the first client
   * success, or to the present if there has been none. Another loss also ends the gap.
   *
   * <p>The first three counts cover operations that <em>ended</em> in the gap. They are differences
   * between tallies. The gateway takes a tally right before a command is carried out, when a leader
   * steps down, right before the first success, and otherwise four times a second. The counts are
   * therefore exact at the end of the gap; at its start, their accuracy depends on how close the
   * nearest tally is to the loss.
   *
   * <p>An unanswered operation ends only when its client gives up, five seconds after it started.
   * {@code notKnown} therefore counts the operations that were <em>in flight</em> at any moment of
   * the gap and ended without an answer at any time. It may grow for five seconds after a failover
   * is over.
   *
   * @param acknowledged successful operations: writes and reads by the old leader while it could
   *     still serve them, or reads by the new one
   * @param refused refused by the gateway with a reason, certainly without effect
   * @param failed failed for another reason, certainly without effect
   * @param notKnown may or may not have taken effect
   */
  public record Gap(long acknowledged, long refused, long failed, long notKnown) {}

  /** Creates the failover for a leader that was just lost. */
  public static Failover begun(
      int number, FailoverCause cause, NodeId lost, long lostTerm, long startedAtMicros) {
    return new Failover(
        number, cause, lost, lostTerm, null, 0, startedAtMicros, null, null, null, null, null);
  }

  public Failover withDetected(double ms) {
    return with(leader, term, ms, electedMs, firstCommitMs, firstClientSuccessMs, gap);
  }

  public Failover withElected(NodeId winner, long winnersTerm, double ms) {
    return with(winner, winnersTerm, detectedMs, ms, firstCommitMs, firstClientSuccessMs, gap);
  }

  public Failover withFirstCommit(double ms) {
    return with(leader, term, detectedMs, electedMs, ms, firstClientSuccessMs, gap);
  }

  public Failover withFirstClientSuccess(double ms) {
    return with(leader, term, detectedMs, electedMs, firstCommitMs, ms, gap);
  }

  /** Counts more operations that ended without an answer. An unknown gap stays unknown. */
  public Failover withNotKnown(long more) {
    return gap == null
        ? this
        : withGap(new Gap(gap.acknowledged, gap.refused, gap.failed, gap.notKnown + more));
  }

  public Failover withGap(@Nullable Gap next) {
    return with(leader, term, detectedMs, electedMs, firstCommitMs, firstClientSuccessMs, next);
  }

  /** Returns a copy of the same loss with another state of the recovery. */
  private Failover with(
      @Nullable NodeId leader,
      long term,
      @Nullable Double detectedMs,
      @Nullable Double electedMs,
      @Nullable Double firstCommitMs,
      @Nullable Double firstClientSuccessMs,
      @Nullable Gap gap) {
    return new Failover(
        number,
        cause,
        lost,
        lostTerm,
        leader,
        term,
        startedAtMicros,
        detectedMs,
        electedMs,
        firstCommitMs,
        firstClientSuccessMs,
        gap);
  }
}
