package io.lifeboat.cluster.journal;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * A segment mapped for reading. Each record consists of its length (4 bytes), the CRC32 of the
 * content (4 bytes) and the content. Confined to the thread that opened it.
 */
final class MappedSegment implements AutoCloseable {
  static final int RECORD_HEADER = 8;
  private static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED;

  /** How often a record is read, because a running node may be writing it. */
  private static final int ATTEMPTS = 5;

  /** The size of a sector, which a disk writes as a whole. */
  private static final int SECTOR = 512;

  private final MappedFile mapped;
  private final MemorySegment bytes;
  private final ByteBuffer window;
  private final long size;
  private final int longestEntry;
  private final CRC32 crc = new CRC32();

  MappedSegment(Path file, int longestEntry) throws IOException {
    this.longestEntry = longestEntry;
    this.mapped = new MappedFile(file);
    this.bytes = mapped.bytes();
    this.window = bytes.asByteBuffer();
    this.size = bytes.byteSize();
  }

  long size() {
    return size;
  }

  ByteBuffer header() {
    return window.duplicate().clear().limit((int) Math.min(size, SegmentHeader.BYTES)).slice();
  }

  int lengthAt(long at) {
    return bytes.get(INT, at);
  }

  int checksumAt(long at) {
    return bytes.get(INT, at + Integer.BYTES);
  }

  boolean hasRoomAt(long at) {
    return at + RECORD_HEADER <= size;
  }

  boolean isPlausibleAt(long at) {
    if (!hasRoomAt(at)) {
      return false;
    }
    int length = lengthAt(at);
    return length > 0 && length <= longestEntry && at + RECORD_HEADER + length <= size;
  }

  int computeChecksumAt(long at, int length) {
    int begin = (int) at + RECORD_HEADER;
    crc.reset();
    window.limit(begin + length).position(begin);
    crc.update(window);
    return (int) crc.getValue();
  }

  boolean isIntactAt(long at) {
    return isPlausibleAt(at) && computeChecksumAt(at, lengthAt(at)) == checksumAt(at);
  }

  /** Reads the record again, because the engine may be changing it at this moment. */
  boolean isIntactOnReread(long at) {
    for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
      Thread.onSpinWait();
      if (isIntactAt(at)) {
        return true;
      }
    }
    return false;
  }

  boolean isZeroAt(long at) {
    return lengthAt(at) == 0 && checksumAt(at) == 0;
  }

  /**
   * Whether a record can end here: before another one, before the final zero, or at the end of the
   * file.
   */
  boolean canEndAt(long at) {
    return at == size || (at < size && (!hasRoomAt(at) || isZeroAt(at) || isIntactAt(at)));
  }

  /** The position of the next intact record; the size of the file when there is none. */
  long nextIntactOffset(long from) {
    long at = from;
    while (hasRoomAt(at)) {
      if (bytes.get(LONG, at) == 0) {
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
  int inferLengthFromChecksum(long at) {
    int stored = checksumAt(at);
    int asStored = lengthAt(at);
    int most = (int) Math.min(longestEntry, size - at - RECORD_HEADER);
    CRC32 growing = new CRC32();
    for (int length = 1; length <= most; length++) {
      growing.update(bytes.get(ValueLayout.JAVA_BYTE, at + RECORD_HEADER + length - 1));
      if ((int) growing.getValue() == stored
          && length != asStored
          && canEndAt(at + RECORD_HEADER + length)) {
        return length;
      }
    }
    return 0;
  }

  /** Whether one flipped bit in the content or the checksum explains a wrong checksum. */
  boolean hasSingleBitErrorAt(long at) {
    int length = lengthAt(at);
    return SingleBitError.canExplain(checksumAt(at) ^ computeChecksumAt(at, length), length);
  }

  /**
   * Whether a record looks incomplete: its end, one of its sectors, or its checksum, which the
   * engine writes last, is zero.
   */
  boolean isLikelyTornAt(long at) {
    long begin = at + RECORD_HEADER;
    long end = begin + lengthAt(at);
    if (bytes.get(ValueLayout.JAVA_BYTE, end - 1) == 0 || checksumAt(at) == 0) {
      return true;
    }
    long sector = (begin + SECTOR - 1) / SECTOR * SECTOR;
    for (; sector + SECTOR <= end; sector += SECTOR) {
      if (isZero(sector, sector + SECTOR)) {
        return true;
      }
    }
    return false;
  }

  private boolean isZero(long from, long to) {
    for (long at = from; at < to; at++) {
      if (bytes.get(ValueLayout.JAVA_BYTE, at) != 0) {
        return false;
      }
    }
    return true;
  }

  /** The term of an intact record; null when it cannot be decoded. */
  @Nullable Long termAt(long at) {
    byte[] content = bytes.asSlice(at + RECORD_HEADER, lengthAt(at)).toArray(ValueLayout.JAVA_BYTE);
    return EntryDecoder.term(content);
  }

  @Override
  public void close() {
    mapped.close();
  }
}
