package io.lifeboat.console.application.files;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Replaces files so that other programs see the old or the new one, never an incomplete one. */
public final class AtomicFile {
  private AtomicFile() {}

  /** Writes the text, and creates the file's directory if needed. */
  public static void write(Path file, String text) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory == null) {
      throw new IOException("no directory: " + file);
    }
    Files.createDirectories(directory);
    Path written = Files.createTempFile(directory, "lifeboat", ".tmp");
    try {
      Files.writeString(written, text);
      move(written, file);
    } finally {
      Files.deleteIfExists(written);
    }
  }

  /** Puts a complete file in the place of another, atomically if the file system can do that. */
  public static void move(Path from, Path to) throws IOException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (AtomicMoveNotSupportedException e) {
      Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
