package io.lifeboat.cluster.storage.journal;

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
 * @param firstChangeOffset the position of the first byte that differs
 * @param firstChangeValue that byte after the damage
 */
public record Damage(
    Path file,
    @Nullable Long index,
    long offset,
    int length,
    int changedBits,
    long firstChangeOffset,
    byte firstChangeValue) {

  /**
   * Reads the first changed byte again. The rest of the range is no evidence, because a running
   * node may append records there.
   */
  public boolean isPresentOnDisk() throws IOException {
    return changedBits > 0 && FileCorruptor.read(file, firstChangeOffset, 1)[0] == firstChangeValue;
  }
}
