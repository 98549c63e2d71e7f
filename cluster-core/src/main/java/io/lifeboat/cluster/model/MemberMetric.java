package io.lifeboat.cluster.model;

import java.util.Map;

/**
 * The figures that the alerts of an external engine derive from a member's own metrics, with the
 * thresholds of its makers. Times are 99th percentiles.
 */
public enum MemberMetric {
  /** 1 if the member could not be scraped. */
  DOWN(0),
  /** Messages a second that its peers could not send to it. */
  SEND_FAILURES(0.01),
  /** 1 if it has no leader. */
  LEADERLESS(0),
  LEADER_CHANGES(3),
  /** For the method that fails most often. */
  FAILED_REQUESTS_PERCENT(1),
  /** For the slowest method. */
  REQUEST_SECONDS(0.15),
  /** To the slowest peer. */
  ROUND_TRIP_SECONDS(0.15),
  /** In each second. */
  FAILED_PROPOSALS(5),
  FSYNC_SECONDS(0.5),
  COMMIT_SECONDS(0.25),
  QUOTA_PERCENT(95),
  /** In four hours, if the database grows as it does now. */
  PREDICTED_QUOTA_PERCENT(100),
  /** The free part of the database file, if more than 100 MiB are in use. */
  UNUSED_PERCENT(50);

  private final double threshold;

  MemberMetric(double threshold) {
    this.threshold = threshold;
  }

  /** Whether it is above its threshold among these values. A missing one is 0. */
  public boolean isExceededIn(Map<MemberMetric, Double> values) {
    return values.getOrDefault(this, 0.0) > threshold;
  }
}
