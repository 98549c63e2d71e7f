package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.storage.log.RaftLogReader;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;
import io.atomix.storage.journal.JournalReader;
import io.atomix.storage.journal.SegmentedJournal;
import io.atomix.storage.journal.SegmentedJournalReader;
import org.jspecify.annotations.Nullable;

/**
 * A reader of the log that reaches any entry by decoding at most 200 others, through the segment's
 * index. The engine's reader decodes every entry on its way. This one also opens no file until it
 * is used, and closes each segment that it leaves. Confined to the node's Raft thread.
 */
sealed class SeekingReader extends RaftLogReader permits ApplyingReader {
  private final IndexedLog log;
  private final SegmentedJournal<RaftLogEntry> journal;
  private @Nullable SegmentedJournalReader<RaftLogEntry> reader;
  private @Nullable JournalReader<?> inSegment;
  private long opensAt;
  private boolean closed;

  SeekingReader(IndexedLog log, SegmentedJournal<RaftLogEntry> journal, long index) {
    super(null, log, Mode.ALL);
    this.log = log;
    this.journal = journal;
    this.opensAt = index;
  }

  private SegmentedJournalReader<RaftLogEntry> reader() {
    if (reader == null) {
      long index = getNextIndex();
      // A leader sends the term of the previous entry, so start in the segment of that entry.
      long start = Math.max(getFirstIndex(), journal.getCompactableIndex(index - 1));
      reader = journal.openReader(start);
      inSegment = EngineFields.segmentReader(reader);
      if (index > start) {
        inSegment.reset(index);
      }
    }
    return reader;
  }

  private void closePreviousSegment(SegmentedJournalReader<RaftLogEntry> open) {
    JournalReader<?> now = EngineFields.segmentReader(open);
    if (inSegment != null && !inSegment.equals(now)) {
      inSegment.close();
    }
    inSegment = now;
  }

  /** Releases the files if this reader may be in a segment that ends before this index. */
  void releaseSegmentsBefore(long index) {
    if (getNextIndex() <= index) {
      reopenAt(getNextIndex());
    }
  }

  private void reopenAt(long index) {
    if (reader != null) {
      closePreviousSegment(reader);
      reader.close();
    }
    reader = null;
    inSegment = null;
    opensAt = index;
  }

  @Override
  public long getFirstIndex() {
    return log.firstIndex();
  }

  @Override
  public long getNextIndex() {
    return reader == null
        ? Math.clamp(opensAt, getFirstIndex(), journal.writer().getNextIndex())
        : reader.getNextIndex();
  }

  /**
   * The engine asks this for one purpose: a leader sends its snapshot to a follower unless the
   * answer is above the snapshot's index. After each compaction that would be all followers. Only a
   * follower that is at or before the start of the log needs it.
   */
  @Override
  public long getCurrentIndex() {
    return closed || getCurrentEntry() != null ? Long.MAX_VALUE : 0;
  }

  @Override
  public @Nullable Indexed<RaftLogEntry> getCurrentEntry() {
    Indexed<RaftLogEntry> current = closed ? null : reader().getCurrentEntry();
    // The engine leaves a placeholder when it seeks to a record that it cannot read.
    return current == null || current.entry() == null ? null : current;
  }

  @Override
  public boolean hasNext() {
    if (closed) {
      return false;
    }
    SegmentedJournalReader<RaftLogEntry> open = reader();
    boolean hasNext;
    try {
      hasNext = open.hasNext();
    } catch (IllegalArgumentException lengthPastTheFile) {
      hasNext = false;
    }
    closePreviousSegment(open);
    if (!hasNext) {
      log.verifyEnd(open.getNextIndex());
    }
    return hasNext;
  }

  @Override
  public Indexed<RaftLogEntry> next() {
    Indexed<RaftLogEntry> entry;
    try {
      entry = reader().next();
    } catch (IllegalArgumentException whileLookingAhead) {
      entry = reader().getCurrentEntry();
    }
    log.verify(entry);
    return entry;
  }

  @Override
  public void reset() {
    reopenAt(1);
  }

  @Override
  public void reset(long index) {
    if (reader != null && index > getFirstIndex() && index <= reader.getNextIndex()) {
      reader.reset(index);
    } else {
      reopenAt(index);
    }
  }

  /** A closed reader has no entries. The engine may still use that of a removed member. */
  @Override
  public void close() {
    reopenAt(getNextIndex());
    closed = true;
    log.removeReader(this);
  }
}
