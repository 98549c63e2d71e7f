package io.lifeboat.cluster.journal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads all records of a segment. Where there is no sound record, the log ends or is damaged. After
 * damage it continues with the next sound record, to count those that the engine would never read
 * again.
 */
final class SegmentWalk {

  /**
   * A region without a sound record.
   *
   * @param index the index of the record, null when it is not known
   * @param soundBefore how many sound records of this segment come before it
   */
  record Spot(
      @Nullable Long index,
      long offset,
      long length,
      String stored,
      @Nullable String computed,
      boolean torn,
      long soundBefore) {}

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

  private final SegmentBytes bytes;
  private final Bounds bounds;
  private final ScanOptions options;
  private final CRC32C chain = new CRC32C();
  private final ByteBuffer heads = ByteBuffer.allocate(8 * 1024);
  private final List<Spot> spots = new ArrayList<>();
  private final List<Boolean> sure = new ArrayList<>();

  private long at = SegmentHeader.BYTES;
  private long index;
  private boolean indexSure = true;
  private long sound;
  private long checked;
  private long lastSoundAt;
  private long end = SegmentHeader.BYTES;
  private @Nullable String chainAtSeal;
  private final long sealedUpTo;

  /**
   * @param sealedUpTo the index at which the chained checksum is needed
   */
  SegmentWalk(SegmentBytes bytes, Bounds bounds, long sealedUpTo, ScanOptions options) {
    this.bytes = bytes;
    this.bounds = bounds;
    this.sealedUpTo = sealedUpTo;
    this.options = options;
    this.index = bounds.first();
  }

  void walk() {
    boolean goesOn = true;
    while (goesOn && index <= options.upTo()) {
      if (bytes.isSoundAt(at)) {
        accept();
      } else {
        goesOn = !isComplete() && bytes.hasRoomAt(at) && (bytes.isSoundAfterAll(at) || skip());
      }
    }
    settle();
  }

  private void accept() {
    int length = bytes.lengthAt(at);
    if (!heads.hasRemaining()) {
      drain();
    }
    heads.putInt(length).putInt(bytes.checksumAt(at));
    if (index == sealedUpTo) {
      chainAtSeal = chain();
    }
    lastSoundAt = at;
    checked += length;
    at += SegmentBytes.RECORD_HEADER + length;
    end = at;
    index++;
    sound++;
  }

  private void drain() {
    chain.update(heads.flip());
    heads.clear();
  }

  /** Whether all expected records exist. */
  private boolean isComplete() {
    return (bounds.next() > 0 && index >= bounds.next())
        || (bounds.exactEnd() > 0 && index == bounds.exactEnd() + 1);
  }

  /** Skips a region without a sound record; false when the log ends here. */
  private boolean skip() {
    boolean counted = true;
    boolean zero = bytes.isZeroAt(at);
    int trueLength = zero ? 0 : bytes.lengthByChecksum(at);
    long behind;
    if (trueLength > 0) {
      behind = at + SegmentBytes.RECORD_HEADER + trueLength;
    } else if (bytes.isPlausibleAt(at)
        && bytes.canEndAt(at + SegmentBytes.RECORD_HEADER + bytes.lengthAt(at))) {
      behind = at + SegmentBytes.RECORD_HEADER + bytes.lengthAt(at);
    } else {
      behind = bytes.nextSound(at + 1);
      counted = false;
    }
    long next = bytes.nextSound(behind);
    boolean isLast = bounds.next() == 0;
    if (next >= bytes.size()) {
      return isLast ? end(zero, trueLength) : endOfInner(zero);
    }
    if (isLast && index > bounds.known() && isLeftOver(next)) {
      return false;
    }
    add(behind, false);
    indexSure &= counted;
    at = behind;
    index++;
    return true;
  }

  /** No sound record follows, so this is the end of the log, an incomplete write, or damage. */
  private boolean end(boolean zero, int trueLength) {
    if (zero || (options.running() && index > bounds.known() && trueLength == 0)) {
      return false;
    }
    boolean torn =
        index > bounds.known()
            && trueLength == 0
            && (isCutByTheFilesEnd()
                || (bytes.isPlausibleAt(at) && !bytes.isOneBitOffAt(at) && bytes.looksTornAt(at)));
    add(lastOf(trueLength), torn);
    return false;
  }

  private boolean endOfInner(boolean zero) {
    if (!zero) {
      add(lastOf(bytes.lengthByChecksum(at)), false);
      index++;
    }
    return false;
  }

  /** The end of a damaged record without a sound one after it. */
  private long lastOf(int trueLength) {
    if (trueLength > 0) {
      return at + SegmentBytes.RECORD_HEADER + trueLength;
    }
    return bytes.isPlausibleAt(at)
        ? at + SegmentBytes.RECORD_HEADER + bytes.lengthAt(at)
        : bytes.size();
  }

  private boolean isCutByTheFilesEnd() {
    int length = bytes.lengthAt(at);
    return bounds.cut()
        && length > 0
        && length <= options.longestEntry()
        && at + SegmentBytes.RECORD_HEADER + length > bytes.size();
  }

  /**
   * Whether a sound record after the end was removed from the log. The terms in a log never
   * decrease (Raft §5.3), so a record with a lower term does not belong to it.
   */
  private boolean isLeftOver(long next) {
    if (sound == 0) {
      return false;
    }
    Long last = bytes.termAt(lastSoundAt);
    Long following = bytes.termAt(next);
    return last != null && following != null && following < last;
  }

  private void add(long behind, boolean torn) {
    boolean plausible = bytes.isPlausibleAt(at);
    String stored =
        plausible
            ? hex(bytes.checksumAt(at))
            : "length " + Integer.toUnsignedString(bytes.lengthAt(at));
    String computed = plausible ? hex(bytes.computeAt(at, bytes.lengthAt(at))) : null;
    sure.add(indexSure);
    spots.add(new Spot(index, at, behind - at, stored, computed, torn, sound));
  }

  /**
   * Validates the indices. Those after a region with missing records hold only if they add up at
   * the end.
   */
  private void settle() {
    if (!indexSure && bounds.next() != index) {
      for (int i = 0; i < spots.size(); i++) {
        if (!sure.get(i)) {
          Spot spot = spots.get(i);
          spots.set(
              i,
              new Spot(
                  null,
                  spot.offset(),
                  spot.length(),
                  spot.stored(),
                  spot.computed(),
                  spot.torn(),
                  spot.soundBefore()));
        }
      }
    }
  }

  static String hex(int checksum) {
    return String.format(java.util.Locale.ROOT, "%08x", checksum);
  }

  List<Spot> spots() {
    return spots;
  }

  /** The index after the last record, or after the last damaged one that is followed by others. */
  long nextIndex() {
    return index;
  }

  /** Whether the number of all lost records is known. */
  boolean isIndexSure() {
    return indexSure;
  }

  long sound() {
    return sound;
  }

  /** The number of bytes whose checksum was computed. */
  long checked() {
    return checked;
  }

  /** The end of the last record. */
  long end() {
    return end;
  }

  /** The term of the last sound record, null when there is none or it cannot be decoded. */
  @Nullable Long lastTerm() {
    return sound == 0 ? null : bytes.termAt(lastSoundAt);
  }

  /** The chained checksum of all lengths and checksums so far. */
  String chain() {
    drain();
    return hex((int) chain.getValue());
  }

  /** The chained checksum at the stored index; null when the walk did not reach it. */
  @Nullable String chainAtSeal() {
    return chainAtSeal;
  }
}
