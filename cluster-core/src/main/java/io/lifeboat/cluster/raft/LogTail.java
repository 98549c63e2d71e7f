package io.lifeboat.cluster.raft;

import io.atomix.protocols.raft.storage.log.RaftLog;
import io.atomix.protocols.raft.storage.log.RaftLogReader;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;

/**
 * Follows the end of a node's log. Every entry is read once, soon after it was appended. It also
 * notices removed entries, a new start of the log, and a log that was replaced after a snapshot.
 * Confined to the node's Raft thread, like everything that writes to the log.
 *
 * <p>Removed entries are detected through the reader, because the journal moves its readers back
 * when it truncates. A replaced log is detected through its segments: the segment with the last
 * entry that was read has moved.
 */
final class LogTail {
  /** Receives the changes of a log, in their order as far as it is known. */
  interface Listener {
    /** The log was replaced and now starts at this index. */
    void restarted(long firstIndex);

    /** The entries after this one were removed. */
    void cutBack(long lastKept);

    /** The entries before this one were removed. */
    void beginsAt(long firstIndex);

    void entry(Indexed<RaftLogEntry> entry);
  }

  private final RaftLog log;
  private final RaftLogReader reader;
  private long first;
  private long read;
  private long segment;
  private boolean lookedBehindTheEnd;

  /**
   * Opens a reader.
   *
   * @param from where to start, if this entry exists; earlier entries count as read
   */
  LogTail(RaftLog log, long from) {
    this.log = log;
    this.reader = log.openReader(from, RaftLogReader.Mode.ALL);
    this.first = reader.getFirstIndex();
    this.read = Math.max(from, first) - 1;
    this.segment = read >= first ? log.getCompactableIndex(read) : 0;
  }

  void close() {
    reader.close();
  }

  /** The index of the next entry to report. */
  long nextIndex() {
    return read + 1;
  }

  /** The first index of the log, or the next one when the log is empty. */
  long firstIndex() {
    return first;
  }

  /** Reports the changes since the last call, with a limited number of entries. */
  void follow(int limit, Listener listener) {
    long last = log.writer().getLastIndex();
    noticeWhatIsGone(last, listener);
    for (int i = 0; i < limit && read < last && hasNext(); i++) {
      Indexed<RaftLogEntry> entry = next();
      if (entry.index() != read + 1) {
        throw new IllegalStateException("entry " + entry.index() + " follows " + read);
      }
      read = entry.index();
      listener.entry(entry);
    }
    segment = read >= first ? log.getCompactableIndex(read) : 0;
    lookedBehindTheEnd = read == last && hasNext();
  }

  /**
   * Whether another entry follows. Bytes of removed entries may remain after the end of the log,
   * and the journal's readers look one entry ahead. They may mistake such bytes for an entry and
   * keep it, even if another entry is written in its place, or mistake them for a length and fail.
   */
  private boolean hasNext() {
    try {
      return reader.hasNext();
    } catch (IllegalArgumentException lookedAtSuchBytes) {
      return true;
    }
  }

  private Indexed<RaftLogEntry> next() {
    try {
      return reader.next();
    } catch (IllegalArgumentException lookedAtSuchBytes) {
      return reader.getCurrentEntry();
    }
  }

  private void noticeWhatIsGone(long last, Listener listener) {
    long firstNow = reader.getFirstIndex();
    if (isReplaced(firstNow)) {
      first = firstNow;
      read = first - 1;
      goTo(first);
      listener.restarted(first);
      return;
    }
    long next = reader.getNextIndex();
    if (next <= read) {
      read = next - 1;
      lookedBehindTheEnd = false;
      listener.cutBack(read);
    }
    if (firstNow > first) {
      first = firstNow;
      goTo(read + 1); // its segment may have been closed meanwhile
      listener.beginsAt(first);
    } else if (lookedBehindTheEnd && read < last) {
      goTo(read + 1);
    }
  }

  private boolean isReplaced(long firstNow) {
    if (read < first) {
      return firstNow != first;
    }
    long segmentNow = log.getCompactableIndex(read);
    return segmentNow == 0 || segmentNow > segment;
  }

  private void goTo(long index) {
    reader.reset(index);
    lookedBehindTheEnd = false;
  }
}
