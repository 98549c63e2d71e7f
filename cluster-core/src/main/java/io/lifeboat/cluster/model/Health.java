package io.lifeboat.cluster.model;

/**
 * The measurement that a degradation policy receives: the same for all classes in a tick.
 *
 * @param hasQuorum whether the clients reach a voter that reaches enough others to commit writes
 * @param leaderKnown whether the clients reach a leader with a quorum
 * @param quorumMargin how many more voters may fail; negative without a quorum
 * @param commitLag entries that the leader has appended but not committed
 * @param applyLag committed entries that the slowest running replica has not applied
 * @param queueDepth requests in the gateway's queue; during an overload, the most since it began
 * @param checksumOk false while a running replica is known to be damaged or to differ
 * @param p99Millis 99th percentile of the answers in the window; 0 without samples
 * @param errorRate share of requests in the window that failed or got no answer, 0 to 1
 * @param samples requests that ended in the window
 * @param staleMillis the age of the newest state that a local read can return
 * @param diskFreeRatio free share of the disk with the journals, 0 to 1
 * @param level the level of the previous tick
 * @param levelAgeMillis how long this level has been in force
 */
public record Health(
    boolean hasQuorum,
    boolean leaderKnown,
    int quorumMargin,
    long commitLag,
    long applyLag,
    int queueDepth,
    boolean checksumOk,
    double p99Millis,
    double errorRate,
    long samples,
    long staleMillis,
    double diskFreeRatio,
    ServiceLevel level,
    long levelAgeMillis) {
  /** This cluster, if it had a leader and intact replicas, and nothing to do. */
  public Health asIdle() {
    return new Health(
        true,
        true,
        Math.max(1, quorumMargin),
        0,
        0,
        0,
        true,
        0,
        0,
        samples,
        0,
        1,
        ServiceLevel.NORMAL,
        levelAgeMillis);
  }

  public Health withStaleMillis(long millis) {
    return new Health(
        hasQuorum,
        leaderKnown,
        quorumMargin,
        commitLag,
        applyLag,
        queueDepth,
        checksumOk,
        p99Millis,
        errorRate,
        samples,
        millis,
        diskFreeRatio,
        level,
        levelAgeMillis);
  }
}
