package io.lifeboat.cluster.storage.journal;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The first 64 bytes of a segment, in the format of {@code JournalSegmentDescriptor} in Atomix
 * 3.1.12. They have no checksum, but they never change, and most values can be checked against the
 * file.
 *
 * @param id the number in the file's name
 * @param index the index of the first entry
 * @param maxBytes the size of the file
 * @param restIsZero whether the update time, the lock and the unused bytes are zero, as they should
 *     be
 */
record SegmentHeader(
    int version, long id, long index, int maxBytes, int maxEntries, boolean restIsZero) {
  static final int BYTES = 64;

  /** Version, id, first index and size. */
  static final int USED_BYTES = 24;

  /** The position of the size. */
  static final int SIZE_AT = 20;

  private static final int VERSION = 1;
  private static final int KIB = 1024;

  /** Reads a header; null when there are too few bytes. */
  static @Nullable SegmentHeader of(ByteBuffer bytes) {
    if (bytes.remaining() < BYTES) {
      return null;
    }
    ByteBuffer header = bytes.slice();
    SegmentHeader read =
        new SegmentHeader(
            header.getInt(),
            header.getLong(),
            header.getLong(),
            header.getInt(),
            header.getInt(),
            true);
    boolean zero = true;
    while (header.position() < BYTES) {
      zero &= header.get() == 0;
    }
    return new SegmentHeader(
        read.version, read.id, read.index, read.maxBytes, read.maxEntries, zero);
  }

  /** Whether it contains values that are impossible for this file. */
  boolean isInvalidFor(long idInName, long fileBytes) {
    return version != VERSION
        || id != idInName
        || index < 1
        || maxEntries < 1
        || !restIsZero
        || (maxBytes != fileBytes && !isTruncated(fileBytes));
  }

  /** Whether the file is incomplete. Segments are created in whole KiB. */
  boolean isTruncated(long fileBytes) {
    return fileBytes < maxBytes && fileBytes % KIB != 0;
  }
}
