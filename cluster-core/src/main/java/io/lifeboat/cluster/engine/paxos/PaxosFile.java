package io.lifeboat.cluster.engine.paxos;

import com.google.common.collect.ObjectArrays;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.FileLease;
import io.lifeboat.cluster.storage.journal.ScanProgressListener;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The format of {@code paxos.log}, and the content of one such file.
 *
 * <p>The header has a magic number, the node, the number of the first record, the number of the
 * last record that was written together with the header, and a CRC32C. A record has its length, the
 * CRC32C of its content, its number, and a CRC32C of those three. The numbers continue when the
 * file is replaced, so they reveal an old file, a misdirected write and, together with the node's
 * mark, a missing end.
 *
 * <p>The first format has only the magic number and the node in its header, and no record numbers.
 */
final class PaxosFile {
  private static final long FIRST_MAGIC = 0x4c42_5041_584f_5331L; // "LBPAXOS1"
  private static final long MAGIC = 0x4c42_5041_584f_5332L; // "LBPAXOS2"
  private static final int FIRST_HEADER = 2 * Long.BYTES;
  private static final int HEADER = 4 * Long.BYTES + Integer.BYTES;
  private static final int FIRST_RECORD_HEADER = 3 * Integer.BYTES;
  private static final int RECORD_HEADER = 3 * Integer.BYTES + Long.BYTES;
  private static final int PROGRESS_EVERY_BYTES = 1 << 20;
  private static final int LARGE_CONTENT_BYTES = 16 * 1024;

  private final ByteBuffer bytes;
  private final boolean isFirstFormat;
  private final List<RecordLocation> records = new ArrayList<>();
  private final List<Gap> gaps = new ArrayList<>();
  private final PaxosDurableState durableState = new PaxosDurableState();
  private @Nullable NodeId owner;
  private long lastRecord;
  private long writtenWithHeader;

  /** An intact record. Its content is the last part of its bytes. */
  record RecordLocation(int offset, int bytes, int contentBytes, DiskRecord content) {}

  /**
   * Bytes that are not the next record.
   *
   * @param recordsBefore how many intact records come before them
   * @param stored the checksum or number that was found; null if there is no record header
   * @param expected the checksum or number that would be correct
   */
  record Gap(
      int offset,
      int bytes,
      int recordsBefore,
      @Nullable String stored,
      @Nullable String expected) {}

  /** A record header whose own checksum matches. */
  private record Frame(int content, int length, int checksum, long number) {
    long end() {
      return (long) content + length;
    }
  }

  private PaxosFile(byte[] content) {
    this.bytes = ByteBuffer.wrap(content);
    this.isFirstFormat = content.length >= FIRST_HEADER && bytes.getLong(0) == FIRST_MAGIC;
  }

  // Writing

  /** The parts of a whole file whose records are numbered from {@code first}. */
  static byte[][] encode(NodeId node, long first, List<DiskRecord> records) {
    ByteBuffer header = ByteBuffer.allocate(HEADER);
    header.putLong(MAGIC).putLong(node.number()).putLong(first).putLong(first + records.size() - 1);
    header.putInt(checksum(header.array(), 0, header.position()));
    return ObjectArrays.concat(header.array(), encodeRecords(first, records));
  }

  /**
   * Records to append, numbered from {@code first}. They are one part, except that a large content
   * is not copied.
   */
  static byte[][] encodeRecords(long first, List<DiskRecord> records) {
    List<byte[]> parts = new ArrayList<>();
    ByteArrayOutputStream small = new ByteArrayOutputStream();
    long number = first;
    for (DiskRecord each : records) {
      byte[] content = PaxosCodec.write(each);
      ByteBuffer header = ByteBuffer.allocate(RECORD_HEADER);
      header.putInt(content.length).putInt(checksum(content, 0, content.length)).putLong(number++);
      small.writeBytes(header.putInt(checksum(header.array(), 0, header.position())).array());
      if (content.length < LARGE_CONTENT_BYTES) {
        small.writeBytes(content);
      } else {
        parts.add(small.toByteArray());
        parts.add(content);
        small.reset();
      }
    }
    parts.add(small.toByteArray());
    return parts.toArray(byte[][]::new);
  }

  private static int checksum(byte[] array, int offset, int length) {
    CRC32C crc = new CRC32C();
    crc.update(array, offset, length);
    return (int) crc.getValue();
  }

  // Reading

  /** Reads all records that can be found, also those after damage. */
  static PaxosFile read(Path file, ScanProgressListener progress) throws IOException {
    PaxosFile read = new PaxosFile(FileLease.readAllBytes(file));
    read.readHeader();
    if (read.owner != null) {
      read.readRecords(progress);
    }
    return read;
  }

  private void readHeader() {
    if (!isFirstFormat) {
      if (size() < HEADER || bytes.getLong(0) != MAGIC || !endsWithChecksum(0, HEADER)) {
        return;
      }
      lastRecord = bytes.getLong(2 * Long.BYTES) - 1;
      writtenWithHeader = bytes.getLong(3 * Long.BYTES);
    }
    long node = bytes.getLong(Long.BYTES);
    owner = node >= 1 && node <= NodeId.MAX_NUMBER ? NodeId.of((int) node) : null;
  }

  private boolean endsWithChecksum(int offset, int length) {
    int covered = length - Integer.BYTES;
    return bytes.getInt(offset + covered) == checksum(bytes.array(), offset, covered);
  }

  private void readRecords(ScanProgressListener progress) {
    int at = headerBytes();
    int reported = 0;
    while (at < size()) {
      Frame frame = frameAt(at);
      boolean followsGap = !gaps.isEmpty() && gaps.getLast().recordsBefore() == records.size();
      if (frame != null && (followsGap || frame.number() == lastRecord + 1) && add(at, frame)) {
        at = (int) frame.end();
      } else {
        at = skipGap(at, frame);
      }
      if (at - reported >= PROGRESS_EVERY_BYTES) {
        reported = at;
        progress.onProgress(at, size(), records.size());
      }
    }
    progress.onProgress(size(), size(), records.size());
  }

  private @Nullable Frame frameAt(int at) {
    int header = isFirstFormat ? FIRST_RECORD_HEADER : RECORD_HEADER;
    if (size() - at < header || bytes.getInt(at) <= 0 || !endsWithChecksum(at, header)) {
      return null;
    }
    long number = isFirstFormat ? lastRecord + 1 : bytes.getLong(at + 2 * Integer.BYTES);
    return new Frame(at + header, bytes.getInt(at), bytes.getInt(at + Integer.BYTES), number);
  }

  private int checksumOf(Frame frame) {
    return checksum(bytes.array(), frame.content(), frame.length());
  }

  /** Returns false if the record is incomplete or damaged, or does not follow from earlier ones. */
  private boolean add(int at, Frame frame) {
    if (frame.end() > size() || checksumOf(frame) != frame.checksum()) {
      return false;
    }
    int end = (int) frame.end();
    DiskRecord content;
    try {
      content = PaxosCodec.readRecord(bytes.array(), frame.content(), frame.length());
      if (gaps.isEmpty()) {
        durableState.add(content);
      }
    } catch (UncheckedIOException | IllegalStateException impossible) {
      return false;
    }
    records.add(new RecordLocation(at, end - at, frame.length(), content));
    lastRecord = frame.number();
    return true;
  }

  /** Notes the gap that starts here, and returns where the next record header is. */
  private int skipGap(int at, @Nullable Frame frame) {
    boolean isNext = frame != null && frame.number() == lastRecord + 1;
    int next = frame != null && isNext ? (int) Math.min(frame.end(), size()) : at + 1;
    while (next < size() && frameAt(next) == null) {
      next++;
    }
    String stored = null;
    String expected = null;
    if (frame != null && frame.end() <= size()) {
      boolean matches = checksumOf(frame) == frame.checksum();
      stored = matches ? "record " + frame.number() : HexFormat.of().toHexDigits(frame.checksum());
      expected =
          matches ? "record " + (lastRecord + 1) : HexFormat.of().toHexDigits(checksumOf(frame));
    }
    Gap gap = new Gap(at, next - at, records.size(), stored, expected);
    if (!gaps.isEmpty() && gaps.getLast().recordsBefore() == records.size()) {
      Gap first = gaps.removeLast();
      gap =
          new Gap(
              first.offset(),
              next - first.offset(),
              records.size(),
              first.stored(),
              first.expected());
    }
    gaps.add(gap);
    return next;
  }

  // Content

  /** The node that the header names; empty if the header is damaged. */
  Optional<NodeId> owner() {
    return Optional.ofNullable(owner);
  }

  boolean isFirstFormat() {
    return isFirstFormat;
  }

  int size() {
    return bytes.capacity();
  }

  int headerBytes() {
    return Math.min(size(), isFirstFormat ? FIRST_HEADER : HEADER);
  }

  List<RecordLocation> records() {
    return records;
  }

  List<Gap> gaps() {
    return gaps;
  }

  /** The records before the first gap. */
  List<DiskRecord> readableRecords() {
    int count = gaps.isEmpty() ? records.size() : gaps.getFirst().recordsBefore();
    return records.subList(0, count).stream().map(RecordLocation::content).toList();
  }

  /** The state that the readable records describe. */
  PaxosDurableState memory() {
    return durableState;
  }

  /** The number of the last intact record. */
  long lastRecordNumber() {
    return lastRecord;
  }

  /** Records up to this number were flushed with the header, so a crash cannot have torn them. */
  long lastFlushedWithHeader() {
    return writtenWithHeader;
  }

  boolean isAllZeros(Gap gap) {
    for (int at = gap.offset(); at < gap.offset() + gap.bytes(); at++) {
      if (bytes.get(at) != 0) {
        return false;
      }
    }
    return true;
  }
}
