package io.lifeboat.cluster.storage.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads all records of a segment. Where there is no intact record, the log ends or is damaged.
 * After damage it continues with the next intact record, to count those that the engine would never
 * read again.
 */
final class SegmentScanner {

  /**
   * A region without an intact record.
   *
   * @param index the index of the record, null when it is not known
   * @param intactBefore how many intact records of this segment come before it
   */
  record DamagedRegion(
      @Nullable Long index,
      long offset,
      long length,
      String stored,
      @Nullable String computed,
      boolean torn,
      long intactBefore) {}

  /**
   * Prior knowledge about the segment.
   *
   * @param first the first index of the segment
   * @param next the first index of the following segment, 0 when it is the last
   * @param known the last index that was certainly written, 0 when it is not known
   * @param exactEnd the log's last index where it is known exactly, or 0
   * @param cut whether the file is shorter than the segment
   */
  record Bounds(long first, long next, long known, long exactEnd, boolean cut) {}

  private final SegmentReader reader;
  private final Bounds bounds;
  private final ScanOptions options;
  private final CRC32C chain = new CRC32C();
  private final ByteBuffer heads = ByteBuffer.allocate(8 * 1024);
  private final List<DamagedRegion> spots = new ArrayList<>();
  private final List<Boolean> sure = new ArrayList<>();

  private long position = SegmentHeader.BYTES;
  private long index;
  private boolean isIndexReliable = true;
  private long intactRecords;
  private long checkedBytes;
  private long lastIntactAt;
  private long endPosition = SegmentHeader.BYTES;
  private @Nullable String chainAtSeal;
  private final long sealedUpTo;

  /**
   * @param sealedUpTo the index at which the chained checksum is needed
   */
  SegmentScanner(SegmentReader reader, Bounds bounds, long sealedUpTo, ScanOptions options) {
    this.reader = reader;
    this.bounds = bounds;
    this.sealedUpTo = sealedUpTo;
    this.options = options;
    this.index = bounds.first();
  }

  void scan() throws IOException {
    boolean goesOn = true;
    while (goesOn && index <= options.upTo()) {
      if (reader.isIntactAt(position)) {
        acceptRecord();
      } else {
        goesOn =
            !isComplete()
                && reader.hasRoomAt(position)
                && (reader.isIntactOnReread(position) || skipDamagedRegion());
      }
    }
    validateIndices();
  }

  private void acceptRecord() throws IOException {
    int length = reader.lengthAt(position);
    if (!heads.hasRemaining()) {
      flushChecksumBuffer();
    }
    heads.putInt(length).putInt(reader.checksumAt(position));
    if (index == sealedUpTo) {
      chainAtSeal = chainedChecksum();
    }
    lastIntactAt = position;
    checkedBytes += length;
    position += SegmentReader.RECORD_HEADER + length;
    endPosition = position;
    index++;
    intactRecords++;
  }

  private void flushChecksumBuffer() {
    chain.update(heads.flip());
    heads.clear();
  }

  /** Whether all expected records exist. */
  private boolean isComplete() {
    return (bounds.next() > 0 && index >= bounds.next())
        || (bounds.exactEnd() > 0 && index == bounds.exactEnd() + 1);
  }

  /** Skips a region without an intact record; false when the log ends here. */
  private boolean skipDamagedRegion() throws IOException {
    boolean counted = true;
    boolean zero = reader.isZeroAt(position);
    int trueLength = zero ? 0 : reader.inferLengthFromChecksum(position);
    long behind;
    if (trueLength > 0) {
      behind = position + SegmentReader.RECORD_HEADER + trueLength;
    } else if (reader.isPlausibleAt(position)
        && reader.canEndAt(position + SegmentReader.RECORD_HEADER + reader.lengthAt(position))) {
      behind = position + SegmentReader.RECORD_HEADER + reader.lengthAt(position);
    } else {
      behind = reader.nextIntactOffset(position + 1);
      counted = false;
    }
    long next = reader.nextIntactOffset(behind);
    boolean isLast = bounds.next() == 0;
    if (next >= reader.size() && counted && trueLength == 0) {
      // A damaged length may end past the last record, and so hide intact ones.
      behind = reader.nextIntactOffset(position + 1);
      next = behind;
      counted = false;
    }
    if (next >= reader.size()) {
      return isLast ? end(zero, trueLength) : finishInnerSegment(zero);
    }
    if (isLast && index > bounds.known() && isStaleRecord(next)) {
      return false;
    }
    if (reader.isIntactOnReread(position)) {
      return true; // the engine has appended both records during the search
    }
    addDamagedRegion(behind, false);
    isIndexReliable &= counted;
    position = behind;
    index++;
    return true;
  }

  /** No intact record follows, so this is the end of the log, an incomplete write, or damage. */
  private boolean end(boolean zero, int trueLength) throws IOException {
    if (zero || (options.running() && index > bounds.known() && trueLength == 0)) {
      return false;
    }
    boolean torn =
        index > bounds.known()
            && trueLength == 0
            && (isTruncatedByEndOfFile()
                || (reader.isPlausibleAt(position)
                    && !reader.hasSingleBitErrorAt(position)
                    && reader.isLikelyTornAt(position)));
    addDamagedRegion(damagedRecordEnd(trueLength), torn);
    return false;
  }

  private boolean finishInnerSegment(boolean zero) throws IOException {
    if (!zero) {
      addDamagedRegion(damagedRecordEnd(reader.inferLengthFromChecksum(position)), false);
      index++;
    }
    return false;
  }

  /** The end of a damaged record without an intact one after it. */
  private long damagedRecordEnd(int trueLength) throws IOException {
    if (trueLength > 0) {
      return position + SegmentReader.RECORD_HEADER + trueLength;
    }
    return reader.isPlausibleAt(position)
        ? position + SegmentReader.RECORD_HEADER + reader.lengthAt(position)
        : reader.size();
  }

  private boolean isTruncatedByEndOfFile() throws IOException {
    int length = reader.lengthAt(position);
    return bounds.cut()
        && length > 0
        && length <= options.longestEntry()
        && position + SegmentReader.RECORD_HEADER + length > reader.size();
  }

  /**
   * Whether an intact record after the end was removed from the log. The terms in a log never
   * decrease (Raft §5.3), so a record with a lower term does not belong to it.
   */
  private boolean isStaleRecord(long next) throws IOException {
    if (intactRecords == 0) {
      return false;
    }
    Long last = reader.termAt(lastIntactAt);
    Long following = reader.termAt(next);
    return last != null && following != null && following < last;
  }

  private void addDamagedRegion(long behind, boolean torn) throws IOException {
    boolean plausible = reader.isPlausibleAt(position);
    String stored =
        plausible
            ? hex(reader.checksumAt(position))
            : "length " + Integer.toUnsignedString(reader.lengthAt(position));
    String computed =
        plausible ? hex(reader.computeChecksumAt(position, reader.lengthAt(position))) : null;
    sure.add(isIndexReliable);
    spots.add(
        new DamagedRegion(
            index, position, behind - position, stored, computed, torn, intactRecords));
  }

  /**
   * Validates the indices. Those after a region with missing records hold only if they add up at
   * the end.
   */
  private void validateIndices() {
    if (!isIndexReliable && bounds.next() != index) {
      for (int i = 0; i < spots.size(); i++) {
        if (!sure.get(i)) {
          DamagedRegion spot = spots.get(i);
          spots.set(
              i,
              new DamagedRegion(
                  null,
                  spot.offset(),
                  spot.length(),
                  spot.stored(),
                  spot.computed(),
                  spot.torn(),
                  spot.intactBefore()));
        }
      }
    }
  }

  static String hex(int checksum) {
    return HexFormat.of().toHexDigits(checksum);
  }

  List<DamagedRegion> damagedRegions() {
    return spots;
  }

  /** The index after the last record, or after the last damaged one that is followed by others. */
  long nextIndex() {
    return index;
  }

  /** Whether the number of all lost records is known. */
  boolean isIndexCertain() {
    return isIndexReliable;
  }

  long intactRecordCount() {
    return intactRecords;
  }

  /** The number of bytes whose checksum was computed. */
  long checkedBytes() {
    return checkedBytes;
  }

  /** The end of the last record. */
  long end() {
    return endPosition;
  }

  /** The term of the last intact record, null when there is none or it cannot be decoded. */
  @Nullable Long lastTerm() throws IOException {
    return intactRecords == 0 ? null : reader.termAt(lastIntactAt);
  }

  /** The chained checksum of all lengths and checksums so far. */
  String chainedChecksum() {
    flushChecksumBuffer();
    return hex((int) chain.getValue());
  }

  /** The chained checksum at the stored index; null when the walk did not reach it. */
  @Nullable String chainedChecksumAtStoredIndex() {
    return chainAtSeal;
  }
}
