package io.lifeboat.console.application.state.failover;

/** The value of one milestone. */
public sealed interface Reading {

  /** It was reached this long after the loss. */
  record Known(double ms) implements Reading {}

  /** It was not reached yet, this long after the loss. */
  record Pending(double ms) implements Reading {}

  /** It is not known, for this reason. */
  record Unknown(UnknownReason why) implements Reading {}

  /** The reasons for an unknown milestone. */
  enum UnknownReason {
    /** A later milestone was reached, but no fact shows this one. */
    NOT_TOLD,
    /** Another leader was lost first. */
    OVERTAKEN,
    /** The run ended first. */
    RUN_ENDED,
    /** No client was writing. */
    NO_CLIENT_WROTE
  }
}
