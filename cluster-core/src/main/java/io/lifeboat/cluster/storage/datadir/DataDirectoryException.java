package io.lifeboat.cluster.storage.datadir;

import java.io.IOException;

/** Thrown when the data directory cannot be used. The message is a sentence for the user. */
public final class DataDirectoryException extends IOException {
  private static final long serialVersionUID = 1L;

  public DataDirectoryException(String message) {
    super(message);
  }

  public DataDirectoryException(String message, Throwable cause) {
    super(message, cause);
  }
}
