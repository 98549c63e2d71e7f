package io.lifeboat.cluster.storage.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a segment by position. Each record consists of its length (4 bytes), the
 * CRC32 of the content (4 bytes) and the content. Confined to the thread that opened it.
 */
final class SegmentReader implements AutoCloseable {
  static final int RECORD_HEADER = 8;

  /** How often a record is read, because a running node may be writing it. */
  private static final int ATTEMPTS = 5;

  /** The size of a sector, which a disk writes as a whole. */
  private static final int SECTOR = 512;

  private final BufferedFile bytes;
  private final long size;
  private final int longestEntry;
  private final CRC32 crc = new CRC32();

  SegmentReader(Path file, int longestEntry) throws IOException {
    this.longestEntry = longestEntry;
    this.bytes = new BufferedFile(file);
    this.size = bytes.size();
  }

  long size() {
    return size;
  }

  ByteBuffer header() throws IOException {
    return ByteBuffer.wrap(bytes.bytesAt(0, (int) Math.min(size, SegmentHeader.BYTES)));
  }

  int lengthAt(long at) throws IOException {
    return bytes.intAt(at);
  }

  int checksumAt(long at) throws IOException {
    return bytes.intAt(at + Integer.BYTES);
  }

  boolean hasRoomAt(long at) {
    return at + RECORD_HEADER <= size;
  }

  boolean isPlausibleAt(long at) throws IOException {
    if (!hasRoomAt(at)) {
      return false;
    }
    int length = lengthAt(at);
    return length > 0 && length <= longestEntry && at + RECORD_HEADER + length <= size;
  }

  int computeChecksumAt(long at, int length) throws IOException {
    bytes.prefetch(at, RECORD_HEADER + length);
    crc.reset();
    bytes.update(crc, at + RECORD_HEADER, length);
    return (int) crc.getValue();
  }

  boolean isIntactAt(long at) throws IOException {
    return isPlausibleAt(at) && computeChecksumAt(at, lengthAt(at)) == checksumAt(at);
  }

  /** Reads the record again, because the engine may be changing it at this moment. */
  boolean isIntactOnReread(long at) throws IOException {
    for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
      bytes.discardBuffer();
      if (isIntactAt(at)) {
        return true;
      }
    }
    return false;
  }

  boolean isZeroAt(long at) throws IOException {
    return lengthAt(at) == 0 && checksumAt(at) == 0;
  }

  /**
   * Whether a record can end here: before another one, before the final zero, or at the end of the
   * file.
   */
  boolean canEndAt(long at) throws IOException {
    return at == size || (at < size && (!hasRoomAt(at) || isZeroAt(at) || isIntactAt(at)));
  }

  /** The position of the next intact record; the size of the file when there is none. */
  long nextIntactOffset(long from) throws IOException {
    long at = from;
    while (hasRoomAt(at)) {
      if (bytes.longAt(at) == 0) {
        at += Integer.BYTES + 1;
      } else if (isIntactAt(at)) {
        return at;
      } else {
        at++;
      }
    }
    return size;
  }

  /**
   * The length for which the stored checksum is correct, if it differs from the stored length. Then
   * the length field is damaged, not the content. 0 when there is none.
   */
  int inferLengthFromChecksum(long at) throws IOException {
    int stored = checksumAt(at);
    int asStored = lengthAt(at);
    int most = (int) Math.min(longestEntry, size - at - RECORD_HEADER);
    CRC32 growing = new CRC32();
    for (int length = 1; length <= most; length++) {
      growing.update(bytes.byteAt(at + RECORD_HEADER + length - 1));
      if ((int) growing.getValue() == stored
          && length != asStored
          && canEndAt(at + RECORD_HEADER + length)) {
        return length;
      }
    }
    return 0;
  }

  /** Whether one flipped bit in the content or the checksum explains a wrong checksum. */
  boolean hasSingleBitErrorAt(long at) throws IOException {
    int length = lengthAt(at);
    return SingleBitError.canExplain(checksumAt(at) ^ computeChecksumAt(at, length), length);
  }

  /**
   * Whether a record looks incomplete: its end, one of its sectors, or its checksum, which the
   * engine writes last, is zero.
   */
  boolean isLikelyTornAt(long at) throws IOException {
    long begin = at + RECORD_HEADER;
    long end = begin + lengthAt(at);
    if (bytes.byteAt(end - 1) == 0 || checksumAt(at) == 0) {
      return true;
    }
    long sector = (begin + SECTOR - 1) / SECTOR * SECTOR;
    for (; sector + SECTOR <= end; sector += SECTOR) {
      if (bytes.endOfData(sector, sector + SECTOR) == sector) {
        return true;
      }
    }
    return false;
  }

  /** The term of an intact record; null when it cannot be decoded. */
  @Nullable Long termAt(long at) throws IOException {
    return isPlausibleAt(at)
        ? EntryDecoder.term(bytes.bytesAt(at + RECORD_HEADER, lengthAt(at)))
        : null;
  }

  @Override
  public void close() throws IOException {
    bytes.close();
  }
}
