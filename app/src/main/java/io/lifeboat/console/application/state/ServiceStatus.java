package io.lifeboat.console.application.state;

/** The status of the service for clients. Without data it is never "up". */
public enum ServiceStatus {
  /** There is no fact about it yet. */
  UNKNOWN,
  UP,
  /**
   * The service works with a restriction: requests fail or are given up, writes are refused, or no
   * further failure is tolerated.
   */
  DEGRADED,
  DOWN
}
