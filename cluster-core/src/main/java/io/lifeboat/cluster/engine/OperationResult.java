package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.Phrase;
import org.jspecify.annotations.Nullable;

/** How a client's operation ended. */
public sealed interface OperationResult {

  /**
   * Acknowledged.
   *
   * @param entry the answer of the store; null for an absent key or a comparison that failed
   * @param leader the node that answered
   * @param term the term in which it led, or 0 when the term of the answer is not known
   */
  record Ok(@Nullable Versioned entry, NodeId leader, long term) implements OperationResult {}

  /**
   * One replica answered a read. It may be behind.
   *
   * @param entry the value on that replica; null for an absent key
   * @param ageMs how long ago the replica was last known to be current; 0 if that was not measured
   */
  record Stale(@Nullable Versioned entry, NodeId node, long ageMs) implements OperationResult {}

  /**
   * The operation certainly had no effect.
   *
   * @param cause why the gateway refused it; null for other reasons
   * @param answer what the store said, or null
   */
  record Fail(Reason reason, @Nullable TreatmentCause cause, @Nullable Phrase answer)
      implements OperationResult {
    public Fail(Reason reason, @Nullable TreatmentCause cause) {
      this(reason, cause, null);
    }

    public Fail(Reason reason) {
      this(reason, null);
    }
  }

  /** The operation may or may not have taken effect. */
  record NotKnown(Phrase why) implements OperationResult {}

  default boolean isServed() {
    return this instanceof Ok || this instanceof Stale;
  }

  default boolean isRefusedByStore() {
    return this instanceof Fail fail && fail.reason() == Reason.REFUSED_BY_STORE;
  }

  /** Why an operation certainly had no effect. */
  enum Reason {
    /** No leader was found before the deadline, so nothing was sent. */
    NO_LEADER,
    /** The gateway refuses writes at the moment. */
    READ_ONLY,
    /** The gateway refuses requests of this class at the moment. */
    SHED,
    /** The request was queued until its time limit, so nothing was sent. */
    QUEUED_TOO_LONG,
    /** Most recent requests failed, so the circuit breaker is open until probes succeed. */
    BREAKER_OPEN,
    /** Each replica that could answer is damaged, or older than the policy allows. */
    NO_SOUND_REPLICA,
    /** Too many operations were waiting. */
    OVERLOADED,
    /** It waited for its turn until its time limit, so nothing was sent. */
    EXPIRED,
    /** The only node that was asked refused the connection. */
    UNREACHABLE,
    /** The only node that was asked does not answer, because its memory was damaged. */
    DAMAGED,
    /** The store has answered with a refusal, for instance because it has exceeded its quota. */
    REFUSED_BY_STORE,
    /** The write does not fit into a log entry. */
    TOO_LARGE,
    /** The write would exceed the quota, so nothing was sent. */
    OVER_QUOTA,
    CLOSED
  }
}
