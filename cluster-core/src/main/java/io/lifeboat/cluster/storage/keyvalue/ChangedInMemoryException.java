package io.lifeboat.cluster.storage.keyvalue;

/**
 * Thrown when an entry in a replica's memory was changed after it was applied. Its value is not
 * returned.
 */
public final class ChangedInMemoryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ChangedInMemoryException(String key) {
    super("the entry of " + key + " is not as it was applied");
  }
}
