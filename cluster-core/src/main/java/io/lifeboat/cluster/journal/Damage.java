package io.lifeboat.cluster.journal;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Injected damage in a file.
 *
 * @param index the index of the first damaged record, null where there is none
 * @param offset the position of the first byte that may have changed
 * @param length the number of such bytes
 * @param changedBits how many bits differ
 * @param before SHA-256 of these bytes before the damage, in hexadecimal
 * @param after SHA-256 of these bytes after the damage
 */
public record Damage(
    Path file,
    @Nullable Long index,
    long offset,
    int length,
    int changedBits,
    String before,
    String after) {

  /** Reads the file again and compares it with the damage. */
  public boolean isPresentOnDisk() throws IOException {
    return FileHash.of(FileCorruptor.read(file, offset, length)).equals(after);
  }
}
