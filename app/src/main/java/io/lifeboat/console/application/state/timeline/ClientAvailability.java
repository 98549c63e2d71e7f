package io.lifeboat.console.application.state.timeline;

/** The status of the service for clients. A gap in the lane means that it is not known. */
public enum ClientAvailability {
  /** Operations were acknowledged. */
  SERVED,
  /** All requests were refused with a reason, although there was a quorum. */
  REFUSED,
  /** An outage: no request was acknowledged, or only replicas answered for lack of a leader. */
  UNAVAILABLE,
  /** There were no requests, so the status is not defined. */
  IDLE,
  /** This machine slept, so neither the clients nor the nodes ran. */
  PAUSED
}
