package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the checksum of every record by its index, four bytes for each, in a file next to the log.
 * If a disk writes a record to the wrong place, the record's own checksum is correct but differs
 * from the stored one. A zero means that the checksum is not known. Confined to one thread.
 *
 * <p>The first four bytes hold the index that the file starts after, in units of {@value #UNIT}
 * records. It is raised when the log was compacted.
 */
public final class RecordChecksums implements AutoCloseable {
  private static final int MAX_AT_ONCE = 16_384;
  private static final int UNIT = 16_384;

  private final Path file;
  private FileChannel channel;
  private long baseIndex;

  private RecordChecksums(Path file) throws IOException {
    this.file = file;
    this.channel = openForWriting(file);
    this.baseIndex = readBaseIndex(channel);
  }

  private static FileChannel openForWriting(Path file) throws IOException {
    return FileChannel.open(
        file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  private static long readBaseIndex(FileChannel channel) throws IOException {
    ByteBuffer units = read(channel, 0, Integer.BYTES);
    return units.remaining() < Integer.BYTES ? 0 : Integer.toUnsignedLong(units.getInt()) * UNIT;
  }

  private static ByteBuffer read(FileChannel channel, long position, int bytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(bytes);
    while (buffer.hasRemaining() && channel.read(buffer, position + buffer.position()) >= 0) {
      // Reads until the buffer is full or the file ends.
    }
    return buffer.flip();
  }

  private static Path file(NodeId node, Path directory) {
    return directory.resolve(node + ".crcs");
  }

  /** Opens a node's file for writing, or creates it. */
  public static RecordChecksums open(NodeId node, Path directory) throws IOException {
    return new RecordChecksums(file(node, directory));
  }

  /** Call this before the record is written, so that no crash leaves it without its checksum. */
  public void store(long index, int checksum) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES).putInt(0, checksum);
    while (bytes.hasRemaining()) {
      channel.write(bytes, positionOf(index) + bytes.position());
    }
  }

  /** Removes the checksums of the records outside this range, which may be empty. */
  public void retain(long firstIndex, long lastIndex) throws IOException {
    startAfter((firstIndex - 1) / UNIT * UNIT);
    long size = positionOf(Math.max(lastIndex, baseIndex) + 1);
    if (size < channel.size()) {
      // If a power failure brought these checksums back, the next records would count as damaged.
      DurableFile.flush(channel.truncate(size), /* metadata= */ true);
    }
  }

  private long positionOf(long index) {
    return (index - baseIndex) * Integer.BYTES;
  }

  private void startAfter(long index) throws IOException {
    if (index == baseIndex) {
      return;
    }
    long from = index < baseIndex ? channel.size() : positionOf(index + 1);
    ByteBuffer kept = read(channel, from, Math.toIntExact(Math.max(0, channel.size() - from)));
    ByteBuffer content = ByteBuffer.allocate(Integer.BYTES + kept.remaining());
    content.putInt((int) (index / UNIT)).put(kept);
    channel.close();
    try {
      DurableFile.replace(file, content.array());
      baseIndex = index;
    } finally {
      channel = openForWriting(file);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  /**
   * Finds records whose own checksum is correct but differs from the stored one. Outdated checksums
   * are skipped: see {@link AcknowledgedState}.
   *
   * @param upTo the last index to check
   * @param known damage that was already found; a segment is not read after it
   */
  public static List<Finding> compare(NodeId node, Path directory, long upTo, List<Finding> known)
      throws IOException {
    Path file = file(node, directory);
    if (!Files.exists(file) || Files.size(file) == 0) {
      return List.of();
    }
    long last = Math.min(upTo, AcknowledgedState.readOutdatedFrom(node, directory) - 1);
    List<SegmentFile.Name> names = SegmentFile.list(directory);
    List<Finding> found = new ArrayList<>();
    try {
      for (int i = 0; i < names.size(); i++) {
        SegmentFile.Name name = names.get(i);
        long end = i + 1 < names.size() ? names.get(i + 1).firstIndex() - 1 : Long.MAX_VALUE;
        compare(file, name, Math.min(Math.min(end, last), lastIntactIndex(name, known)), found);
      }
    } catch (NoSuchFileException compactedMeanwhile) {
      return List.of();
    }
    return List.copyOf(found);
  }

  private static long lastIntactIndex(SegmentFile.Name name, List<Finding> known) {
    String file = FileDigits.asciiName(name.file());
    long upTo = Long.MAX_VALUE;
    for (Finding finding : known) {
      Long index = finding.index();
      boolean here = finding.part() == FilePart.JOURNAL && finding.file().equals(file);
      if (here && finding.kind() != FindingKind.MISSING_TAIL) {
        upTo = Math.min(upTo, index == null ? 0 : index - 1);
      }
    }
    return upTo;
  }

  private static void compare(Path file, SegmentFile.Name name, long last, List<Finding> found)
      throws IOException {
    try (SegmentFile segment = SegmentFile.open(name);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      long base = readBaseIndex(channel);
      for (long from = Math.max(name.firstIndex(), base + 1); from <= last; from += MAX_AT_ONCE) {
        int count = (int) Math.min(MAX_AT_ONCE, last - from + 1);
        ByteBuffer sums = read(channel, (from - base) * Integer.BYTES, count * Integer.BYTES);
        for (long index = from; sums.remaining() >= Integer.BYTES; index++) {
          int noted = sums.getInt();
          Integer stored = segment.checksum(index);
          if (stored == null) {
            return;
          }
          if (noted != 0 && noted != stored) {
            found.add(
                new Finding(
                    FilePart.JOURNAL,
                    FindingKind.CHANGED_SINCE_SEALED,
                    FileDigits.asciiName(name.file()),
                    index,
                    segment.offset(index),
                    segment.entrySize(index),
                    SegmentScanner.hex(stored),
                    SegmentScanner.hex(noted),
                    0));
          }
        }
      }
    }
  }
}
