package io.lifeboat.cluster.journal;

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

  private long at = SegmentHeader.BYTES;
  private long index;
  private boolean isIndexReliable = true;
  private long intactRecords;
  private long checked;
  private long lastIntactAt;
  private long end = SegmentHeader.BYTES;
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
      if (reader.isIntactAt(at)) {
        acceptRecord();
      } else {
        goesOn =
            !isComplete()
                && reader.hasRoomAt(at)
                && (reader.isIntactOnReread(at) || skipDamagedRegion());
      }
    }
    validateIndices();
  }

  private void acceptRecord() throws IOException {
    int length = reader.lengthAt(at);
    if (!heads.hasRemaining()) {
      flushChecksumBuffer();
    }
    heads.putInt(length).putInt(reader.checksumAt(at));
    if (index == sealedUpTo) {
      chainAtSeal = chainedChecksum();
    }
    lastIntactAt = at;
    checked += length;
    at += SegmentReader.RECORD_HEADER + length;
    end = at;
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
    boolean zero = reader.isZeroAt(at);
    int trueLength = zero ? 0 : reader.inferLengthFromChecksum(at);
    long behind;
    if (trueLength > 0) {
      behind = at + SegmentReader.RECORD_HEADER + trueLength;
    } else if (reader.isPlausibleAt(at)
        && reader.canEndAt(at + SegmentReader.RECORD_HEADER + reader.lengthAt(at))) {
      behind = at + SegmentReader.RECORD_HEADER + reader.lengthAt(at);
    } else {
      behind = reader.nextIntactOffset(at + 1);
      counted = false;
    }
    long next = reader.nextIntactOffset(behind);
    boolean isLast = bounds.next() == 0;
    if (next >= reader.size() && counted && trueLength == 0) {
      // A damaged length may end past the last record, and so hide intact ones.
      behind = reader.nextIntactOffset(at + 1);
      next = behind;
      counted = false;
    }
    if (next >= reader.size()) {
      return isLast ? end(zero, trueLength) : finishInnerSegment(zero);
    }
    if (isLast && index > bounds.known() && isStaleRecord(next)) {
      return false;
    }
    if (reader.isIntactOnReread(at)) {
      return true; // the engine has appended both records during the search
    }
    addDamagedRegion(behind, false);
    isIndexReliable &= counted;
    at = behind;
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
                || (reader.isPlausibleAt(at)
                    && !reader.hasSingleBitErrorAt(at)
                    && reader.isLikelyTornAt(at)));
    addDamagedRegion(damagedRecordEnd(trueLength), torn);
    return false;
  }

  private boolean finishInnerSegment(boolean zero) throws IOException {
    if (!zero) {
      addDamagedRegion(damagedRecordEnd(reader.inferLengthFromChecksum(at)), false);
      index++;
    }
    return false;
  }

  /** The end of a damaged record without an intact one after it. */
  private long damagedRecordEnd(int trueLength) throws IOException {
    if (trueLength > 0) {
      return at + SegmentReader.RECORD_HEADER + trueLength;
    }
    return reader.isPlausibleAt(at)
        ? at + SegmentReader.RECORD_HEADER + reader.lengthAt(at)
        : reader.size();
  }

  private boolean isTruncatedByEndOfFile() throws IOException {
    int length = reader.lengthAt(at);
    return bounds.cut()
        && length > 0
        && length <= options.longestEntry()
        && at + SegmentReader.RECORD_HEADER + length > reader.size();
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
    boolean plausible = reader.isPlausibleAt(at);
    String stored =
        plausible
            ? hex(reader.checksumAt(at))
            : "length " + Integer.toUnsignedString(reader.lengthAt(at));
    String computed = plausible ? hex(reader.computeChecksumAt(at, reader.lengthAt(at))) : null;
    sure.add(isIndexReliable);
    spots.add(new DamagedRegion(index, at, behind - at, stored, computed, torn, intactRecords));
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
    return checked;
  }

  /** The end of the last record. */
  long end() {
    return end;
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
