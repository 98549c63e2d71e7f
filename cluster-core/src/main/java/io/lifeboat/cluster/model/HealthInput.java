package io.lifeboat.cluster.model;

/** The inputs of a policy: the components of {@link Health}. */
public enum HealthInput {
  HAS_QUORUM,
  LEADER_KNOWN,
  QUORUM_MARGIN,
  COMMIT_LAG,
  APPLY_LAG,
  QUEUE_DEPTH,
  CHECKSUM_OK,
  P99_MILLIS,
  ERROR_RATE,
  SAMPLES,
  STALE_MILLIS,
  DISK_FREE_RATIO,
  LEVEL,
  LEVEL_AGE_MILLIS;

  /** The measurement {@code now}, with only this input as it was {@code before}. */
  public Health revert(Health now, Health before) {
    return new Health(
        (this == HAS_QUORUM ? before : now).hasQuorum(),
        (this == LEADER_KNOWN ? before : now).leaderKnown(),
        (this == QUORUM_MARGIN ? before : now).quorumMargin(),
        (this == COMMIT_LAG ? before : now).commitLag(),
        (this == APPLY_LAG ? before : now).applyLag(),
        (this == QUEUE_DEPTH ? before : now).queueDepth(),
        (this == CHECKSUM_OK ? before : now).checksumOk(),
        (this == P99_MILLIS ? before : now).p99Millis(),
        (this == ERROR_RATE ? before : now).errorRate(),
        (this == SAMPLES ? before : now).samples(),
        (this == STALE_MILLIS ? before : now).staleMillis(),
        (this == DISK_FREE_RATIO ? before : now).diskFreeRatio(),
        (this == LEVEL ? before : now).level(),
        (this == LEVEL_AGE_MILLIS ? before : now).levelAgeMillis());
  }
}
