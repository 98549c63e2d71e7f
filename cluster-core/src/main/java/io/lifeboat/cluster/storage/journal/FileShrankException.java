package io.lifeboat.cluster.storage.journal;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a file became shorter while it was read. What was read proves no damage. */
final class FileShrankException extends IOException {
  private static final long serialVersionUID = 1L;

  FileShrankException(Path file) {
    super(file.getFileName() + " became shorter while it was read");
  }
}
