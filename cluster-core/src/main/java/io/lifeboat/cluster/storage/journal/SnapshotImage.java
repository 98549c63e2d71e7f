package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A snapshot with its checksum. Its file has the engine's format: a header, the length of the
 * content, and the content. A trailer follows, which the engine does not read: a fixed word, the
 * term of the last entry, and a CRC32C of index, time, term and content. The trailer also travels
 * with the snapshot to a follower. Snapshots of earlier versions have zeros in its place.
 */
public final class SnapshotImage {
  /** "LIFEBOAT" in ASCII. */
  private static final long TRAILER_WORD = 0x4c49_4645_424f_4154L;

  private static final int TRAILER_BYTES = Long.BYTES + Long.BYTES + Integer.BYTES;
  private static final int CONTENT_AT = AuxiliaryFileChecker.SnapshotHeader.BYTES + Integer.BYTES;

  private final long index;
  private final long term;
  private final long timeMs;
  private final byte[] content;
  private final int checksum;

  private SnapshotImage(long index, long term, long timeMs, byte[] content, int checksum) {
    this.index = index;
    this.term = term;
    this.timeMs = timeMs;
    this.content = content;
    this.checksum = checksum;
  }

  /**
   * A new snapshot.
   *
   * @param term the term of the entry at the index; 0 when it is not known
   */
  public static SnapshotImage of(long index, long term, long timeMs, byte[] content) {
    return new SnapshotImage(index, term, timeMs, content, checksum(index, term, timeMs, content));
  }

  /** A snapshot from its content and trailer, as a leader sent them. It may be damaged. */
  public static SnapshotImage fromReceived(long index, long timeMs, byte[] bytes) {
    return withStoredChecksum(index, timeMs, bytes, 0, Math.max(0, bytes.length - TRAILER_BYTES));
  }

  /**
   * Reads a complete snapshot. It may be damaged.
   *
   * @throws IOException also when the file is shorter than its header says
   */
  public static SnapshotImage read(Path file) throws IOException {
    byte[] bytes = FileLease.readAllBytes(file);
    ByteBuffer in = ByteBuffer.wrap(bytes);
    int length =
        bytes.length < CONTENT_AT ? -1 : in.getInt(AuxiliaryFileChecker.SnapshotHeader.BYTES);
    if (length < 0 || length > bytes.length - CONTENT_AT) {
      throw new IOException(file.getFileName() + " is too short");
    }
    long index = in.getLong();
    long timeMs = in.getLong();
    int end = CONTENT_AT + length;
    boolean hasTrailer =
        !Arrays.equals(
            bytes, end, bytes.length, new byte[bytes.length - end], 0, bytes.length - end);
    return hasTrailer
        ? withStoredChecksum(index, timeMs, bytes, CONTENT_AT, end)
        : of(index, 0, timeMs, Arrays.copyOfRange(bytes, CONTENT_AT, end));
  }

  private static SnapshotImage withStoredChecksum(
      long index, long timeMs, byte[] bytes, int from, int end) {
    byte[] content = Arrays.copyOfRange(bytes, from, end);
    ByteBuffer trailer = ByteBuffer.wrap(bytes, end, bytes.length - end);
    if (trailer.remaining() != TRAILER_BYTES || trailer.getLong() != TRAILER_WORD) {
      return new SnapshotImage(index, 0, timeMs, content, ~checksum(index, 0, timeMs, content));
    }
    return new SnapshotImage(index, trailer.getLong(), timeMs, content, trailer.getInt());
  }

  private static int checksum(long index, long term, long timeMs, byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(
        ByteBuffer.allocate(3 * Long.BYTES).putLong(index).putLong(timeMs).putLong(term).flip());
    crc.update(content);
    return (int) crc.getValue();
  }

  /** Computes the checksum again and compares it. */
  public boolean isIntact() {
    return checksum == checksum(index, term, timeMs, content);
  }

  /** Appends the trailer to the last part of the content. */
  public byte[] withTrailer(byte[] lastPart) {
    return ByteBuffer.allocate(lastPart.length + TRAILER_BYTES)
        .put(lastPart)
        .put(trailer())
        .array();
  }

  /** The parts of the file, in their order. */
  byte[][] fileParts() {
    ByteBuffer out = ByteBuffer.allocate(CONTENT_AT);
    out.putLong(index)
        .putLong(timeMs)
        .putInt(AuxiliaryFileChecker.SnapshotHeader.VERSION)
        .put((byte) 1);
    out.position(AuxiliaryFileChecker.SnapshotHeader.BYTES).putInt(content.length);
    return new byte[][] {out.array(), content, trailer().array()};
  }

  private ByteBuffer trailer() {
    return ByteBuffer.allocate(TRAILER_BYTES)
        .putLong(TRAILER_WORD)
        .putLong(term)
        .putInt(checksum)
        .flip();
  }

  /** The last index that the snapshot covers. */
  public long index() {
    return index;
  }

  /** The term of the entry at the index; 0 when it is not known. */
  public long term() {
    return term;
  }

  public long timeMs() {
    return timeMs;
  }

  /** The content itself, not a copy. Do not change it. */
  public byte[] content() {
    return content;
  }

  public int sizeInBytes() {
    return content.length;
  }
}
