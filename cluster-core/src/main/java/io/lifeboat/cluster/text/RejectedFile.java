package io.lifeboat.cluster.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Renames a file that cannot be read, so that a new one does not overwrite it. */
public final class RejectedFile {
  private static final String SUFFIX = ".refused";

  private RejectedFile() {}

  /**
   * Renames the file to an unused name next to it.
   *
   * @return the new path
   */
  public static Path moveAside(Path file) throws IOException {
    Path aside = file.resolveSibling(file.getFileName() + SUFFIX);
    for (int i = 2; Files.exists(aside); i++) {
      aside = file.resolveSibling(file.getFileName() + SUFFIX + "-" + i);
    }
    return Files.move(file, aside);
  }
}
