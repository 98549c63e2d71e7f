package io.lifeboat.console.cli.common;

import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Tries a destination before the work starts, and leaves it as it was. Permissions alone do not
 * show a read-only file system or a name that is too long.
 */
public final class WriteProbe {
  private WriteProbe() {}

  /** Refuses a folder in which no file can be created. It need not exist yet. */
  public static Path requireFolder(String requested) throws UserErrorException {
    Path folder = PathArgument.of(requested);
    Path existing = folder.toAbsolutePath();
    for (Path above = existing;
        above != null && !Files.exists(existing);
        above = above.getParent()) {
      existing = above;
    }
    if (!Files.isDirectory(existing)) {
      throw new UserErrorException(
          CliMsg.MISTAKE_DATA_NOT_A_DIRECTORY,
          Files.exists(folder) ? requested : existing.toString());
    }
    try {
      Files.delete(Files.createTempFile(existing, "lifeboat-", ".part"));
    } catch (IOException e) {
      throw ReportFile.writeError(requested, e);
    }
    return folder;
  }

  static void tryFile(Path file) throws IOException {
    if (Files.isRegularFile(file)) {
      Files.newOutputStream(file, StandardOpenOption.APPEND).close();
    } else if (Files.exists(file)) {
      // Opening and closing a pipe would end its reader.
      file.getFileSystem().provider().checkAccess(file, AccessMode.WRITE);
    } else if (!Files.isSymbolicLink(file)) {
      Files.delete(Files.createFile(file));
    }
  }
}
