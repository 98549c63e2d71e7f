package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.storage.datadir.FileLease;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * One file of a node's log, as bytes. Each entry follows the previous one, preceded by its length
 * and a CRC32. Entries are found by their lengths alone, without decoding. The engine's own readers
 * decode every entry on their way and map whole segments, reading all of it again.
 *
 * <p>An engine may write the file at the same time. Entries that it has reported can be read. Other
 * reads return arbitrary bytes or nothing.
 */
public final class SegmentFile implements AutoCloseable {
  private static final int SEGMENT_HEADER = 64;
  private static final int FIRST_INDEX_AT = 12;
  private static final int ENTRY_HEADER = 8;

  /** How often an entry is read, because a running node may be writing it. */
  private static final int ATTEMPTS = 5;

  /**
   * A file, and the index of its first entry.
   *
   * @param firstIndex the first index according to the header
   */
  public record Name(Path file, long firstIndex) {}

  /** Names the files of a log, in the order of their entries. */
  @FunctionalInterface
  public interface Source {
    List<Name> list() throws IOException;
  }

  private final BufferedFile bytes;
  private final Name name;
  private final long firstIndex;

  /** The positions of the entries that were found so far. */
  private int[] positions = new int[256];

  private int recordsFound = 1;

  /**
   * The place of an entry in a file, from which a later reader goes on.
   *
   * @param position in bytes
   */
  record Bookmark(Name name, long index, int position) {
    Bookmark(Name name) {
      this(name, name.firstIndex(), SEGMENT_HEADER);
    }
  }

  private SegmentFile(Bookmark from) throws IOException {
    this.name = from.name();
    this.firstIndex = from.index();
    this.positions[0] = from.position();
    this.bytes = new BufferedFile(name.file());
  }

  /** The files of the log in this directory, in the order of their entries. */
  public static List<Name> list(Path directory) throws IOException {
    List<Name> names = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".log")).toList()) {
        ByteBuffer header = readHeader(file, SEGMENT_HEADER);
        if (header.limit() == SEGMENT_HEADER && header.getLong(FIRST_INDEX_AT) > 0) {
          names.add(new Name(file, header.getLong(FIRST_INDEX_AT)));
        }
      }
    }
    names.sort(Comparator.comparingLong(Name::firstIndex));
    return names;
  }

  /** Reads the header. The result is empty if the engine has deleted the file meanwhile. */
  static ByteBuffer readHeader(Path file, int bytes) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(bytes);
    try (var _ = FileLease.acquireForOpen(file);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      while (header.hasRemaining() && channel.read(header) >= 0) {
        // Reads until the header is complete or the file ends.
      }
    } catch (NoSuchFileException compactedMeanwhile) {
      header.clear();
    }
    return header.flip();
  }

  /** A range of bytes in a file. */
  public record Range(long from, long to) {}

  /**
   * The positions of these entries, as far as they exist, and of the possible leftover bytes of an
   * entry that did not fit after them.
   *
   * @param longestEntry the longest possible entry, in bytes
   */
  public static Range range(Name name, long from, long to, long longestEntry) throws IOException {
    try (SegmentFile segment = open(name)) {
      long end = segment.positionOf(to + 1) + ENTRY_HEADER + longestEntry;
      return new Range(segment.positionOf(from), Math.min(end, segment.bytes.size()));
    }
  }

  /** The size of the header and all entries. */
  static int usedBytes(Name name) throws IOException {
    try (SegmentFile segment = open(name)) {
      segment.seekTo(Integer.MAX_VALUE);
      return segment.positions[segment.recordsFound - 1];
    }
  }

  /**
   * Writes zeros over a range that starts with an entry, the last entry first. Call this only while
   * the engine's log is blocked.
   */
  public static void wipe(Name name, Range range) throws IOException {
    if (range.to() <= range.from()) {
      return;
    }
    try (SegmentFile entries = new SegmentFile(new Bookmark(name, 0, (int) range.from()));
        FileChannel channel =
            FileChannel.open(name.file(), StandardOpenOption.READ, StandardOpenOption.WRITE);
        Arena arena = Arena.ofConfined()) {
      // The zeros at the end may be a hole, for which a full disk has no space.
      long end = entries.bytes.endOfData(range.from(), range.to());
      entries.seekTo(Integer.MAX_VALUE);
      MemorySegment file = channel.map(FileChannel.MapMode.READ_WRITE, 0, end, arena);
      for (int i = entries.recordsFound - 1; i >= 0; i--) {
        long start = Math.min(entries.positions[i], end);
        if (start + ENTRY_HEADER <= end) {
          file.set(ValueLayout.JAVA_LONG_UNALIGNED, start, 0); // one store ends the log here
        }
        file.asSlice(start, end - start).fill((byte) 0);
        end = start;
      }
    }
  }

  /** The position of an entry, or of the next one after the last. */
  private long positionOf(long index) throws IOException {
    int steps = (int) Math.max(0, index - firstIndex);
    return seekTo(steps) ? positions[steps] : positions[recordsFound - 1];
  }

  /** Opens a file. Confined to the calling thread. */
  public static SegmentFile open(Name name) throws IOException {
    return new SegmentFile(new Bookmark(name));
  }

  /**
   * Opens a file for the entries from the bookmark on.
   *
   * @throws NoSuchFileException also when the file has been replaced by one with other entries
   */
  static SegmentFile open(Bookmark from) throws IOException {
    SegmentFile segment = new SegmentFile(from);
    try {
      if (segment.bytes.size() < SEGMENT_HEADER
          || segment.bytes.longAt(FIRST_INDEX_AT) != from.name().firstIndex()) {
        throw new NoSuchFileException(from.name().file().toString());
      }
      return segment;
    } catch (IOException e) {
      segment.close();
      throw e;
    }
  }

  /** The bytes of an entry; null when it is missing or its checksum is wrong. */
  public byte @Nullable [] entry(long index) throws IOException {
    long steps = index - firstIndex;
    if (steps < 0 || !seekTo(steps)) {
      return null;
    }
    int position = positions[(int) steps];
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int length = lengthAt(position);
      if (length <= 0) {
        return null;
      }
      byte[] entry = bytes.bytesAt(position + (long) ENTRY_HEADER, length);
      CRC32 crc = new CRC32();
      crc.update(entry);
      if ((int) crc.getValue() == bytes.intAt(position + (long) Integer.BYTES)) {
        return entry;
      }
      bytes.discardBuffer();
    }
    return null;
  }

  /**
   * The stored checksum of the entry at this index, correct or not; null when there is no entry.
   */
  @Nullable Integer checksum(long index) throws IOException {
    long offset = offset(index);
    return offset == 0 ? null : (Integer) bytes.intAt(offset + Integer.BYTES);
  }

  /** The position of the entry at this index; 0 when there is none. */
  long offset(long index) throws IOException {
    long steps = index - firstIndex;
    if (steps < 0 || !seekTo(steps)) {
      return 0;
    }
    return lengthAt(positions[(int) steps]) > 0 ? positions[(int) steps] : 0;
  }

  /** The size of the entry at this index, including length and checksum. */
  long entrySize(long index) throws IOException {
    long offset = offset(index);
    return offset == 0 ? 0 : ENTRY_HEADER + (long) lengthAt((int) offset);
  }

  private boolean seekTo(long steps) throws IOException {
    while (recordsFound <= steps) {
      int position = positions[recordsFound - 1];
      int length = lengthAt(position);
      if (length <= 0) {
        return false;
      }
      if (recordsFound == positions.length) {
        positions = Arrays.copyOf(positions, recordsFound * 2);
      }
      positions[recordsFound++] = position + ENTRY_HEADER + length;
    }
    return true;
  }

  /** The length of the entry at this position, 0 when there is none. */
  private int lengthAt(int position) throws IOException {
    if (position + (long) ENTRY_HEADER > bytes.size()) {
      return 0;
    }
    int length = bytes.intAt(position);
    return length > 0 && position + (long) ENTRY_HEADER + length <= bytes.size() ? length : 0;
  }

  @Override
  public void close() throws IOException {
    bytes.close();
  }
}
