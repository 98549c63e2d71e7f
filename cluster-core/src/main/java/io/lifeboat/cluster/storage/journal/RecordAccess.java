package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes single records of journals for repairs. It may read while an engine runs, but
 * must not write then.
 */
public final class RecordAccess {
  private RecordAccess() {}

  /** The content of the record at this index; null when it is missing or damaged. */
  public static @Nullable ByteBuffer readContent(Path directory, long index) throws IOException {
    List<SegmentFile.Name> files = SegmentFile.list(directory);
    for (int i = files.size() - 1; i >= 0; i--) {
      if (files.get(i).firstIndex() <= index) {
        return readContent(files.get(i), index);
      }
    }
    return null;
  }

  private static @Nullable ByteBuffer readContent(SegmentFile.Name name, long index)
      throws IOException {
    try (SegmentFile segment = SegmentFile.open(name)) {
      byte[] entry = segment.entry(index);
      return entry == null ? null : ByteBuffer.wrap(entry).asReadOnlyBuffer();
    } catch (NoSuchFileException compactedMeanwhile) {
      return null;
    }
  }

  /** The first index of the segment after the one with this index; 0 when it is the last. */
  public static long nextSegmentFirstIndex(Path directory, long index) throws IOException {
    for (SegmentFile.Name name : SegmentFile.list(directory)) {
      if (name.firstIndex() > index) {
        return name.firstIndex();
      }
    }
    return 0;
  }

  /** The content of the record at this position; null when it is missing or damaged. */
  public static @Nullable ByteBuffer readContentAt(Path file, long offset) throws IOException {
    try (SegmentReader reader = new SegmentReader(file, Integer.MAX_VALUE / 2)) {
      return reader.isIntactAt(offset)
          ? readBytes(file, offset + SegmentReader.RECORD_HEADER, reader.lengthAt(offset))
          : null;
    }
  }

  /**
   * The content of a record behind a damaged one in the same file, whose length field may be wrong;
   * null when it is missing or damaged.
   */
  public static @Nullable ByteBuffer readContentBehind(Path directory, Finding damaged, long index)
      throws IOException {
    Long from = damaged.index();
    for (SegmentFile.Name name : SegmentFile.list(directory)) {
      if (from != null && name.file().endsWith(damaged.file())) {
        int position = (int) (damaged.offset() + damaged.length());
        try (SegmentFile segment =
            SegmentFile.open(new SegmentFile.Bookmark(name, from + 1, position))) {
          byte[] entry = segment.entry(index);
          return entry == null ? null : ByteBuffer.wrap(entry).asReadOnlyBuffer();
        }
      }
    }
    return null;
  }

  /** Some bytes of a file. */
  public static ByteBuffer readBytes(Path file, long offset, int length) throws IOException {
    return ByteBuffer.wrap(FileCorruptor.read(file, offset, length)).asReadOnlyBuffer();
  }

  /** The term of an entry; null when it cannot be decoded. */
  public static @Nullable Long term(ByteBuffer content) {
    byte[] bytes = new byte[content.remaining()];
    content.duplicate().get(bytes);
    return EntryDecoder.term(bytes);
  }

  /** Returns once the bytes are on disk. No engine may have the file open. */
  public static void write(Path file, long offset, ByteBuffer bytes) throws IOException {
    ByteBuffer rest = bytes.duplicate();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      long at = offset;
      while (rest.hasRemaining()) {
        at += channel.write(rest, at);
      }
      DurableFile.flush(channel, /* metadata= */ true);
    }
  }
}
