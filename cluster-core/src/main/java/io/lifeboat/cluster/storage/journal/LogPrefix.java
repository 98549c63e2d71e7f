package io.lifeboat.cluster.storage.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The start of a node's log and the snapshot that covers earlier entries, read from the files
 * without changing them. The engine may start silently without the first entries of a log when the
 * snapshot for them is missing or incomplete, so this is checked before it opens the files.
 *
 * @param firstIndex the first index the log's segments can hold, 0 when there is no log
 * @param snapshotIndex the highest index a complete snapshot covers, 0 when there is none
 */
public record LogPrefix(long firstIndex, long snapshotIndex) {
  private static final int HEADER_BYTES = 64;
  private static final int SNAPSHOT_LOCKED_AT = 20;

  /** Whether entries are missing between the snapshot and the start of the log. */
  public boolean isMissing() {
    return firstIndex > 1 && snapshotIndex < firstIndex - 1;
  }

  /** Reads a node's directory. A missing directory has no log. */
  public static LogPrefix read(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return new LogPrefix(0, 0);
    }
    List<SegmentFile.Name> segments = SegmentFile.list(directory);
    long covered = 0;
    for (NodeFiles.NumberedFile snapshot : NodeFiles.list(directory).snapshots()) {
      ByteBuffer header = SegmentFile.readHeader(snapshot.file(), HEADER_BYTES);
      if (header.limit() == HEADER_BYTES && header.get(SNAPSHOT_LOCKED_AT) == 1) {
        covered = Math.max(covered, header.getLong(0));
      }
    }
    return new LogPrefix(segments.isEmpty() ? 0 : segments.getFirst().firstIndex(), covered);
  }
}
