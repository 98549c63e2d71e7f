package io.lifeboat.cluster.storage.keyvalue;

/**
 * The answer to a {@link RestoreStep}.
 *
 * @param index the index at which the state was replaced; in other answers, that of the step
 * @param keys the number of keys in the state before the step
 */
public record RestoreAnswer(Status status, long index, long keys) {
  /** Where the restore stands after the step. */
  public enum Status {
    STAGING,
    /** The commit is refused, because a client has written. The entries stay staged. */
    STATE_CHANGED,
    RESTORED,
    /** The restore has not happened and never will. */
    DROPPED
  }

  /** Reads the answer from the form that all results of the store have. */
  public static RestoreAnswer of(Versioned result) {
    return new RestoreAnswer(Status.valueOf(result.value()), result.version(), result.revision());
  }

  Versioned asResult() {
    return new Versioned(status.name(), index, keys);
  }
}
