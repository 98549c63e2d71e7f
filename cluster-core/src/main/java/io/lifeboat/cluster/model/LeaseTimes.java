package io.lifeboat.cluster.model;

/**
 * The times with which workers elect an active one.
 *
 * @param leaseMs how long a standby waits for a renewal before it takes the lease
 * @param renewDeadlineMs how long the holder goes on working without a renewal
 * @param retryMs the pause between two attempts to renew or to take the lease
 */
public record LeaseTimes(long leaseMs, long renewDeadlineMs, long retryMs) {
  /** Shorter than those of Kubernetes, but long enough for an election on any engine. */
  public static final LeaseTimes DEFAULT = new LeaseTimes(6_000, 4_000, 500);

  public static final long MAX_MS = 120_000;
}
