package io.lifeboat.cluster.storage.journal;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when the file with a node's stored checksums was damaged. */
public final class ChecksumFileDamagedException extends IOException {
  private static final long serialVersionUID = 1L;

  ChecksumFileDamagedException(Path file) {
    super(file.getFileName() + " is damaged");
  }
}
