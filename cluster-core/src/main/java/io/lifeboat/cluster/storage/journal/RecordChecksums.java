package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stores the checksum of every record by its index, four bytes for each, in a file next to the log.
 * If a disk writes a record to the wrong place, the record's own checksum is correct but differs
 * from the stored one. Written some milliseconds after the engine, on another thread. A zero means
 * that the checksum is not known. No file stays open between two calls, because the engine may
 * delete it at any time. Confined to one thread.
 *
 * <p>The first four bytes hold the index that the file starts after, in units of {@value #UNIT}
 * records. It is raised when the log was compacted.
 */
public final class RecordChecksums {
  private static final int MAX_AT_ONCE = 16_384;
  private static final int UNIT = 16_384;
  private static final Pattern NUMBERED = Pattern.compile("(n[1-9]-)([0-9]{1,18})\\.log");

  private final SegmentFile.Source segments;
  private final Path file;
  private SegmentFile.@Nullable Bookmark place;
  private @Nullable Path follower;
  private long segmentEnds;
  private long baseIndex;
  private long nextIndex;
  private boolean hasOutdatedTail;

  private RecordChecksums(SegmentFile.Source segments, Path file) throws IOException {
    this.segments = segments;
    this.file = file;
    try (var _ = FileLease.acquireForOpen(file);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      this.baseIndex = readBaseIndex(channel);
      this.nextIndex = baseIndex + Math.max(1, channel.size() / Integer.BYTES);
    }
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

  /** Creates the file, if necessary, when a node starts. */
  public static void prepare(NodeId node, Path directory) throws IOException {
    Path file = file(node, directory);
    if (!Files.exists(file)) {
      Files.createDirectories(directory);
      Files.createFile(file);
    }
  }

  /**
   * Opens the file to append checksums.
   *
   * @param segments nothing is stored for a file whose header contradicts them
   * @throws NoSuchFileException when the node was stopped and its files were deleted
   */
  public static RecordChecksums open(NodeId node, Path directory, SegmentFile.Source segments)
      throws IOException {
    return new RecordChecksums(segments, file(node, directory));
  }

  /**
   * Removes the checksums of replaced records, and stores those of the records up to an index.
   *
   * @param changedFrom the first record that may have been replaced
   * @param upTo the last complete record
   */
  public void storeUpTo(long changedFrom, long upTo) throws IOException {
    if (changedFrom < nextIndex) {
      nextIndex = Math.max(changedFrom, baseIndex + 1);
      hasOutdatedTail = true;
      resetPosition();
    }
    if (hasOutdatedTail) {
      // Overwriting is not enough, because the log may now be shorter than this file.
      try (var _ = FileLease.acquireForOpen(file);
          FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.truncate((nextIndex - baseIndex) * Integer.BYTES);
      }
      hasOutdatedTail = false;
    }
    if (nextIndex > upTo) {
      return; // the usual case, in which no file is read
    }
    Path full = follower;
    if (full != null && Files.exists(full)) {
      resetPosition(); // the remaining bytes of a full file are not a record
    }
    while (nextIndex <= upTo) {
      SegmentFile.Bookmark from = place != null && nextIndex <= segmentEnds ? place : findSegment();
      if (from == null || !append(from, Math.min(upTo, segmentEnds))) {
        resetPosition(); // compacted or not created yet; tried again next time
        return;
      }
    }
  }

  /** Stores the next checksums of one segment. False if it has none. */
  private boolean append(SegmentFile.Bookmark from, long last) throws IOException {
    long count = Math.clamp(last - nextIndex + 1, 0, MAX_AT_ONCE);
    ByteBuffer sums = ByteBuffer.allocate((int) count * Integer.BYTES);
    try (SegmentFile segment = SegmentFile.open(from);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      long index = nextIndex;
      for (; sums.hasRemaining(); index++) {
        Integer sum = segment.checksum(index);
        if (sum == null) {
          break;
        }
        sums.putInt(sum);
      }
      channel.position((nextIndex - baseIndex) * Integer.BYTES);
      sums.flip();
      while (sums.hasRemaining()) {
        channel.write(sums);
      }
      nextIndex = index;
      place = segment.bookmark(nextIndex);
      return sums.limit() > 0;
    } catch (NoSuchFileException compactedMeanwhile) {
      return false;
    }
  }

  /** The segment with the next record, or null if there is none, for example after a compaction. */
  private SegmentFile.@Nullable Bookmark findSegment() throws IOException {
    List<SegmentFile.Name> names = segments.list();
    if (!names.isEmpty()) {
      discardBefore(Math.min(nextIndex, names.getFirst().firstIndex()));
      nextIndex = Math.max(nextIndex, names.getFirst().firstIndex());
    }
    for (int i = names.size() - 1; i >= 0; i--) {
      if (names.get(i).firstIndex() <= nextIndex) {
        boolean last = i + 1 == names.size();
        segmentEnds = last ? Long.MAX_VALUE : names.get(i + 1).firstIndex() - 1;
        follower = last ? nextSegmentFile(names.get(i).file()) : null;
        return new SegmentFile.Bookmark(names.get(i));
      }
    }
    return null;
  }

  private void discardBefore(long index) throws IOException {
    long raised = (index - 1) / UNIT * UNIT;
    if (raised <= baseIndex) {
      return;
    }
    long from = (raised + 1 - baseIndex) * Integer.BYTES;
    ByteBuffer kept;
    try (var _ = FileLease.acquireForOpen(file);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      kept = read(channel, from, Math.toIntExact(Math.max(0, channel.size() - from)));
    }
    ByteBuffer content = ByteBuffer.allocate(Integer.BYTES + kept.remaining());
    content.putInt(Math.toIntExact(raised / UNIT)).put(kept);
    try {
      DurableFile.replace(file, content.array());
    } finally {
      try (var _ = FileLease.acquireForOpen(file);
          FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
        baseIndex = readBaseIndex(channel);
      }
    }
  }

  /** The file that the engine creates when this one is full. */
  private static @Nullable Path nextSegmentFile(Path file) {
    Matcher name = NUMBERED.matcher(FileDigits.asciiName(file));
    return name.matches()
        ? file.resolveSibling(name.group(1) + (Long.parseLong(name.group(2)) + 1) + ".log")
        : null;
  }

  private void resetPosition() {
    place = null;
    follower = null;
  }

  /**
   * Finds records whose own checksum is correct but differs from the stored one. Outdated checksums
   * are skipped: see {@link AcknowledgedState}.
   *
   * @param upTo the last index to check
   * @param known damage that was already found; a segment is not read after it
   */
  static List<Finding> compare(NodeId node, Path directory, long upTo, List<Finding> known)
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
