package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.storage.datadir.FileLease;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Damages a node's files for faults. It writes through a channel and never shortens a file, so it
 * can also damage files that a running engine has mapped.
 */
public final class FileCorruptor {
  /** The size of a page of the disk, in bytes. */
  public static final int PAGE = 4096;

  private FileCorruptor() {}

  /** The bytes of a snapshot to damage. */
  public enum SnapshotRegion {
    HEADER,
    CONTENT
  }

  /**
   * Flips bits in a record: its length, its checksum or its content.
   *
   * @param bits the number of different bits
   */
  public static Damage flipBits(Path directory, long index, int bits, long seed)
      throws IOException {
    Random random = new Random(seed);
    RecordLocations.Location place = find(recordLocations(directory), index);
    return flipBits(place.file(), place.index(), place.offset(), (int) place.bytes(), bits, random);
  }

  /** Fills the end of the last record with zeros, as after an incomplete write. */
  public static Damage tearTail(Path directory, long seed) throws IOException {
    RecordLocations.Location last = recordLocations(directory).getLast();
    return tear(
        last.file(), last.index(), last.contentOffset(), last.contentBytes(), new Random(seed));
  }

  /** Fills the end of a range with zeros, so that at least one byte changes. */
  public static Damage tear(Path file, @Nullable Long index, long offset, int length, Random random)
      throws IOException {
    byte[] content = read(file, offset, length);
    int end = content.length;
    while (end > 1 && content[end - 1] == 0) {
      end--;
    }
    int kept = random.nextInt(end);
    return overwrite(file, index, offset + kept, new byte[content.length - kept]);
  }

  /** Writes zeros over the page of 4 KiB that holds the start of a record. */
  public static Damage zeroPage(Path directory, long index) throws IOException {
    List<RecordLocations.Location> places = recordLocations(directory);
    RecordLocations.Location place = find(places, index);
    long from = Math.max(SegmentHeader.BYTES, place.offset() / PAGE * PAGE);
    long to = Math.min(place.offset() / PAGE * PAGE + PAGE, Files.size(place.file()));
    long first = place.index();
    for (RecordLocations.Location other : places) {
      if (other.file().equals(place.file()) && other.offset() + other.bytes() > from) {
        first = other.index();
        break;
      }
    }
    return overwrite(place.file(), first, from, new byte[(int) (to - from)]);
  }

  /** Writes the bytes of one record over another, as in a misdirected disk write. */
  public static Damage misdirectWrite(Path directory, long from, long over) throws IOException {
    List<RecordLocations.Location> places = recordLocations(directory);
    RecordLocations.Location source = find(places, from);
    RecordLocations.Location target = find(places, over);
    byte[] bytes = read(source.file(), source.offset(), source.bytes());
    long room = Files.size(target.file()) - target.offset();
    return overwrite(
        target.file(),
        over,
        target.offset(),
        bytes.length <= room ? bytes : Arrays.copyOf(bytes, (int) room));
  }

  /** Flips a bit in the newest complete snapshot. */
  public static Damage damageSnapshot(Path directory, SnapshotRegion where, long seed)
      throws IOException {
    List<NodeFiles.NumberedFile> snapshots = NodeFiles.list(directory).snapshots();
    for (NodeFiles.NumberedFile snapshot : snapshots.reversed()) {
      AuxiliaryFileChecker.SnapshotHeader header =
          AuxiliaryFileChecker.SnapshotHeader.read(snapshot.file());
      if (header != null && header.complete()) {
        int begin = AuxiliaryFileChecker.SnapshotHeader.BYTES + Integer.BYTES;
        // Leaves out the time in the header, because it has no effect.
        return where == SnapshotRegion.HEADER
            ? flipBits(snapshot.file(), null, 0, 8, 1, new Random(seed))
            : flipBits(
                snapshot.file(), null, begin, Math.max(1, header.length()), 1, new Random(seed));
      }
    }
    throw new ExplainedIOException(Explanation.NO_SNAPSHOT_YET.of());
  }

  /** Flips a bit in a field of a segment's header that the engine reads. */
  public static Damage damageHeader(Path directory, long seed) throws IOException {
    List<NodeFiles.NumberedFile> segments = NodeFiles.list(directory).segments();
    if (segments.isEmpty()) {
      throw new IOException("there is no segment in " + directory);
    }
    Random random = new Random(seed);
    Path file = segments.get(random.nextInt(segments.size())).file();
    return flipBits(file, null, 0, SegmentHeader.USED_BYTES, 1, random);
  }

  /** Flips a bit of the term or the vote in the engine's file, which has no checksum. */
  public static Damage damageEngineVote(Path directory, long seed) throws IOException {
    TermFiles kept = TermFiles.read(NodeFiles.list(directory));
    String vote = kept.vote();
    int used = vote == null ? Long.BYTES + 1 : Long.BYTES + 1 + Short.BYTES + vote.length();
    return flipBits(NodeFiles.list(directory).metaFile(), null, 0, used, 1, new Random(seed));
  }

  private static List<RecordLocations.Location> recordLocations(Path directory) throws IOException {
    List<RecordLocations.Location> places = RecordLocations.of(directory);
    if (places.isEmpty()) {
      throw new IOException("there is no record in " + directory);
    }
    return places;
  }

  private static RecordLocations.Location find(List<RecordLocations.Location> places, long index)
      throws IOException {
    for (RecordLocations.Location place : places) {
      if (place.index() == index) {
        return place;
      }
    }
    throw new IOException("there is no sound record at index " + index);
  }

  /** Flips different bits in a range of a file. */
  public static Damage flipBits(
      Path file, @Nullable Long index, long offset, int length, int bits, Random random)
      throws IOException {
    int most = length * Byte.SIZE;
    if (bits < 1 || bits > most) {
      throw new IllegalArgumentException("1 to " + most + " bits, not " + bits);
    }
    byte[] bytes = read(file, offset, length);
    List<Integer> chosen = new ArrayList<>();
    while (chosen.size() < bits) {
      int bit = random.nextInt(most);
      if (!chosen.contains(bit)) {
        chosen.add(bit);
        bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      }
    }
    return overwrite(file, index, offset, bytes);
  }

  /** Replaces a range of a file. */
  public static Damage overwrite(Path file, @Nullable Long index, long offset, byte[] bytes)
      throws IOException {
    byte[] before = read(file, offset, bytes.length);
    int changed = 0;
    for (int i = 0; i < bytes.length; i++) {
      changed += Integer.bitCount((before[i] ^ bytes[i]) & 0xFF);
    }
    try (var _ = FileLease.acquireForOpen(file);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      ByteBuffer rest = ByteBuffer.wrap(bytes);
      while (rest.hasRemaining()) {
        channel.write(rest, offset + rest.position());
      }
      DurableFile.flush(channel, /* metadata= */ false);
    }
    int first = Math.max(0, Arrays.mismatch(before, bytes));
    return new Damage(file, index, offset, bytes.length, changed, offset + first, bytes[first]);
  }

  /** A range of bytes in a file. */
  public static byte[] read(Path file, long offset, long length) throws IOException {
    byte[] bytes = new byte[Math.toIntExact(length)];
    ByteBuffer into = ByteBuffer.wrap(bytes);
    try (var _ = FileLease.acquireForOpen(file);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      while (into.hasRemaining()) {
        if (channel.read(into, offset + into.position()) < 0) {
          throw new IOException(file.getFileName() + " ends before byte " + (offset + length));
        }
      }
    }
    return bytes;
  }
}
