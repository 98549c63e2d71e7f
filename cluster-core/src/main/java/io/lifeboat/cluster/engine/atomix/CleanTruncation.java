package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.storage.log.RaftLog;
import io.lifeboat.cluster.journal.SegmentFile;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Removes entries from the end of a log without leaving stale bytes. The engine only overwrites the
 * start of the first removed entry with a zero. When it appends there again, readers that look one
 * entry ahead can mistake the stale bytes for entries or lengths, and fail. Confined to the node's
 * Raft thread.
 */
final class CleanTruncation {
  private final RaftLog log;
  private final Path directory;
  private final long longestEntry;

  /**
   * @param longestEntry the longest possible entry in bytes
   */
  CleanTruncation(RaftLog log, Path directory, long longestEntry) {
    this.log = log;
    this.longestEntry = longestEntry;
    this.directory = directory;
  }

  /** Truncates the log as the engine does, and overwrites the remaining bytes. */
  void truncate(long lastKept) throws IOException {
    long last = log.writer().getLastIndex();
    if (lastKept >= last) {
      return;
    }
    SegmentFile.Name file = null;
    long end = last;
    for (SegmentFile.Name name : SegmentFile.list(directory)) {
      if (file == null || name.firstIndex() <= lastKept) {
        file = name;
      } else {
        end = Math.min(end, name.firstIndex() - 1);
      }
    }
    if (file == null) {
      throw new IOException("there are no files of the log in " + directory);
    }
    // The range is located while the length fields still exist, and overwritten after the engine
    // has released the entries.
    SegmentFile.Range rest = SegmentFile.range(file, lastKept + 1, end, longestEntry);
    log.writer().truncate(lastKept);
    SegmentFile.wipe(file, rest);
  }
}
