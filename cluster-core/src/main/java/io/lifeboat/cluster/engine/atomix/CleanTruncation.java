package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.storage.log.RaftLog;
import io.lifeboat.cluster.storage.journal.SegmentFile;
import java.io.IOException;

/**
 * Removes entries from the end of a log without leaving stale bytes. The engine only overwrites the
 * start of the first removed entry with a zero. When it appends there again, readers that look one
 * entry ahead can mistake the stale bytes for entries or lengths, and fail. Confined to the node's
 * Raft thread.
 *
 * @param longestEntry the longest possible entry in bytes
 */
record CleanTruncation(RaftLog log, long longestEntry) {

  /** Truncates the log as the engine does, and overwrites the remaining bytes. */
  void truncate(long lastKept) throws IOException {
    long last = log.writer().getLastIndex();
    if (lastKept >= last) {
      return;
    }
    SegmentFile.Name file = null;
    long end = last;
    for (SegmentFile.Name name : IndexedLog.filesOf(log)) {
      if (file == null || name.firstIndex() <= lastKept) {
        file = name;
      } else {
        end = Math.min(end, name.firstIndex() - 1);
      }
    }
    if (file == null) {
      throw new IOException("the log has no files");
    }
    // The log shrinks from its end. If a kill left records after a gap, they would count as damage.
    SegmentFile.Range rest = SegmentFile.range(file, lastKept + 1, end, longestEntry);
    if (end < last) {
      log.writer().truncate(end);
    }
    SegmentFile.wipe(file, rest);
    log.writer().truncate(lastKept);
  }
}
