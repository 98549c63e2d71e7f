package io.lifeboat.cluster.client;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import org.jspecify.annotations.Nullable;

/** How a request ended. */
public sealed interface ClientAnswer {
  /**
   * A node answered.
   *
   * @param value what was read, written or deleted; null if the key had no value
   * @param index the log index of the write that set or deleted this value, or 0
   * @param isStale whether a replica answered, which may be behind
   */
  record Served(@Nullable String value, long index, NodeId node, boolean isStale)
      implements ClientAnswer {}

  /** The request certainly had no effect. */
  record Refused(Cause cause, Phrase why) implements ClientAnswer {}

  /** A write may have taken effect. */
  record NotKnown(Phrase why) implements ClientAnswer {}

  /** Why a request had no effect. */
  enum Cause {
    /** The same request may be served later. */
    UNAVAILABLE,
    TOO_LARGE,
    /** The store has reached its quota. Reads and deletes are still served. */
    STORE_FULL,
    /** The key is reserved or no valid text, or the user may not write. */
    FORBIDDEN,
    /** A {@link ClientRequest.PutIfAbsent} found a value. */
    KEY_HAS_VALUE,
    /** The ledger is fencing, and has seen a newer token. */
    OLDER_TOKEN,
    /** The ledger gets too many reports. */
    TOO_MANY
  }
}
