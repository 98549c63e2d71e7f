package io.lifeboat.cluster.history;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A note by the writer about the history itself, on its own line.
 *
 * @param note the kind of note
 * @param count see {@link Kind}
 */
public record HistoryNote(Kind note, long count) {

  public enum Kind {
    /** The queue overflowed, and {@code count} facts are missing here. */
    @JsonProperty("facts-missing")
    FACTS_MISSING,
    /**
     * Space is short: the clients' operations are left out from here on. {@code count} bytes were
     * written so far.
     */
    @JsonProperty("operations-left-out")
    OPERATIONS_LEFT_OUT,
    /**
     * Most of the space is used: from here on only events are kept, not levels or operations.
     * {@code count} bytes were written so far.
     */
    @JsonProperty("levels-left-out")
    LEVELS_LEFT_OUT,
    /** All of the space is used: nothing is kept from here on. {@code count} bytes were written. */
    @JsonProperty("full")
    FULL,
    /** The last line of a properly closed history, which contains {@code count} facts. */
    @JsonProperty("closed")
    CLOSED;

    /** Whether facts after this note were left out because space was short. */
    public boolean isLackOfSpace() {
      return this == OPERATIONS_LEFT_OUT || this == LEVELS_LEFT_OUT || this == FULL;
    }
  }
}
