package io.lifeboat.console.application.state.timeline;

import io.lifeboat.cluster.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * An event without a duration.
 *
 * @param node the node of its lane, or null
 */
public record TimelineMark(long atMicros, Kind kind, @Nullable NodeId node) {

  /** The kinds of marks. */
  public enum Kind {
    COMMAND,
    /** A note was written. */
    NOTE,
    /** A node started to ask for pre-votes. */
    POLL,
    /** A node started to ask for votes. */
    VOTE,
    /** The vote guard rejected a second vote in a term. */
    VOTE_REFUSED,
    CONFIGURATION,
    COMPACTION,
    /** A single message was dropped, held, released or duplicated. */
    MESSAGE,
    SAFETY_BROKEN,
    /** The failure detector suspects the node. */
    SUSPECTED,
    /** Damage was found in files or by comparing states. */
    DAMAGE,
    /** A repair started or ended. */
    REPAIR,
    /** Facts are missing here, so there may be gaps afterwards. */
    FACTS_MISSING
  }
}
