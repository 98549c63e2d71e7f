package io.lifeboat.cluster.scenario;

/**
 * The time limits of a run, in milliseconds.
 *
 * @param startMs until all nodes take part in Raft
 * @param readyMs until a leader is ready and a write is acknowledged, after the start
 * @param leaderMs how long a step for a role waits for a leader
 * @param outcomeMs for commands that have no outcome at the end
 * @param quietMs until all operations have ended, after the load was stopped
 * @param freshMs how long digests from before the end of the load may still arrive; only later ones
 *     count as final
 * @param auditMs for reading every write again
 * @param closeMs until the cluster is closed
 * @param calmMs how long to wait for one second in which all client requests are answered; the
 *     clock then starts in any case
 */
public record RunLimits(
    long startMs,
    long readyMs,
    long leaderMs,
    long outcomeMs,
    long quietMs,
    long freshMs,
    long auditMs,
    long closeMs,
    long calmMs) {
  public static final RunLimits DEFAULT =
      new RunLimits(60_000, 30_000, 5_000, 15_000, 2_500, 1_200, 60_000, 30_000, 10_000);

  /** Returns a copy that waits this long for commands without an outcome. */
  public RunLimits withOutcomeMs(long ms) {
    return new RunLimits(
        startMs, readyMs, leaderMs, ms, quietMs, freshMs, auditMs, closeMs, calmMs);
  }
}
