package io.lifeboat.cluster.storage.journal;

import io.lifeboat.cluster.storage.datadir.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Prepares the last segment of a log before the engine opens it. No entry changes. */
public final class LastSegment {
  private static final int KIB = 1024;

  private LastSegment() {}

  /** Deletes a file that the engine created but never wrote. The engine cannot open it. */
  public static void deleteIfUnwritten(Path directory) throws IOException {
    Path unwritten = NodeFiles.list(directory).unwritten();
    if (unwritten != null) {
      Files.delete(unwritten);
    }
  }

  /**
   * Shrinks a segment that is larger than new ones, such as the 32 MiB of earlier versions. The
   * engine would go on filling it for hours, and only full segments can be compacted. A crash
   * leaves the old or the new file.
   */
  public static void shrink(Path directory, int segmentKb) throws IOException {
    List<SegmentFile.Name> segments =
        Files.isDirectory(directory) ? SegmentFile.list(directory) : List.of();
    if (segments.isEmpty() || Files.size(segments.getLast().file()) <= (long) segmentKb * KIB) {
      return;
    }
    SegmentFile.Name last = segments.getLast();
    int used = SegmentFile.usedBytes(last);
    int size = Math.max(segmentKb, Math.ceilDiv(used, KIB)) * KIB;
    if (size >= Files.size(last.file())) {
      return;
    }
    byte[] bytes;
    try (InputStream in = Files.newInputStream(last.file())) {
      bytes = Arrays.copyOf(in.readNBytes(used), size);
    }
    ByteBuffer.wrap(bytes).putInt(SegmentHeader.SIZE_AT, size);
    ChecksumWriter.removeSegmentChecksums(directory, last.file());
    DurableFile.replace(last.file(), bytes);
  }
}
