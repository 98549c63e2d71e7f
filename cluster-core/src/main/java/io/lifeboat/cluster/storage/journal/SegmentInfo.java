package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A segment's file and its header, compared with the name, the size and the stored checksum.
 *
 * @param header null when the file is too short
 * @param checksum CRC32C of the header, in hexadecimal
 * @param seal the stored checksums for this file; null when there are none or the file was replaced
 *     since
 */
record SegmentInfo(
    NodeFiles.NumberedFile numberedFile,
    long bytes,
    @Nullable SegmentHeader header,
    String checksum,
    StoredChecksums.@Nullable Segment seal) {

  static SegmentInfo read(NodeFiles.NumberedFile numberedFile, @Nullable StoredChecksums checksums)
      throws IOException {
    ByteBuffer header = ByteBuffer.allocate(SegmentHeader.BYTES);
    long size;
    try (var _ = FileLease.acquireForOpen(numberedFile.file());
        FileChannel channel = FileChannel.open(numberedFile.file(), StandardOpenOption.READ)) {
      size = channel.size();
      while (header.hasRemaining() && channel.read(header) >= 0) {
        // Reads until the header is complete or the file ends.
      }
    }
    header.flip();
    CRC32C checksum = new CRC32C();
    checksum.update(header.duplicate());
    SegmentHeader parsed = SegmentHeader.of(header);
    return new SegmentInfo(
        numberedFile,
        size,
        parsed,
        SegmentScanner.hex((int) checksum.getValue()),
        checksums == null ? null : seal(numberedFile, parsed, checksums));
  }

  /**
   * The stored checksums for this file, or null. While a node runs, a file may be deleted and
   * recreated with the same name, when a new leader removes entries or a snapshot replaces the log.
   * Committed entries are not affected.
   */
  private static StoredChecksums.@Nullable Segment seal(
      NodeFiles.NumberedFile numberedFile,
      @Nullable SegmentHeader header,
      StoredChecksums checksums) {
    StoredChecksums.Segment seal = checksums.segment(numberedFile.name());
    if (seal == null || checksums.stopped()) {
      return seal;
    }
    boolean holdsCommitted = seal.upTo() >= seal.first();
    boolean replaced = header != null && header.index() > checksums.committed();
    return holdsCommitted && !replaced ? seal : null;
  }

  Path file() {
    return numberedFile.file();
  }

  String name() {
    return numberedFile.name();
  }

  boolean hasBadHeader() {
    return header == null
        || header.isInvalidFor(numberedFile.number(), bytes)
        || (seal != null && !seal.header().equals(checksum));
  }

  boolean isTruncated() {
    return header != null && header.isTruncated(bytes);
  }

  /** The stored checksums, if the header agrees with them. */
  StoredChecksums.@Nullable Segment matchingChecksums() {
    return seal != null && seal.header().equals(checksum) ? seal : null;
  }

  /** The first index if it is plausible; {@link Long#MAX_VALUE} if not. */
  long plausibleFirstIndex() {
    if (header != null && !hasBadHeader()) {
      return header.index();
    }
    return seal != null ? seal.first() : Long.MAX_VALUE;
  }

  /**
   * The first index, or the expected one.
   *
   * @param expected the index after the previous segment; 0 for the first
   */
  long firstIndexOr(long expected) {
    long known = plausibleFirstIndex();
    if (known < Long.MAX_VALUE) {
      return known;
    }
    if (expected > 0) {
      return expected;
    }
    return header != null && header.index() > 0 ? header.index() : 1;
  }

  /** The header as text. */
  String describeHeader() {
    if (header == null) {
      return bytes + " bytes";
    }
    return "version %s, id %s, first index %s, %s bytes"
            .formatted(header.version(), header.id(), header.index(), header.maxBytes())
        + (header.restIsZero() ? "" : ", not zero behind it");
  }

  /** The expected header as text, as far as it is known. */
  String describeExpectedHeader() {
    return "version 1, id "
        + numberedFile.number()
        + (seal == null ? "" : ", first index " + seal.first())
        + ", "
        + bytes
        + " bytes";
  }
}
