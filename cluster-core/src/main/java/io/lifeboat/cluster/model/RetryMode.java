package io.lifeboat.cluster.model;

/** What an impatient client does after an attempt that has failed or taken too long. */
public enum RetryMode {
  NONE,
  /** Up to three more attempts, each at once. */
  EAGER,
  /** Up to three more attempts after a backoff with jitter, but only one for ten requests. */
  BUDGET
}
