package io.lifeboat.cluster.raft;

import io.atomix.protocols.raft.storage.log.RaftLog;
import io.atomix.protocols.raft.storage.log.RaftLogReader;
import io.atomix.protocols.raft.storage.log.RaftLogWriter;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;
import io.atomix.storage.journal.JournalReader;
import io.atomix.storage.journal.JournalSegment;
import io.atomix.storage.journal.SegmentedJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The engine's journal, with {@link SeekingReader}s and without the engine's own compaction.
 * Confined to the node's Raft thread.
 */
final class IndexedLog extends RaftLog {
  private final SegmentedJournal<RaftLogEntry> journal;
  private final RaftLogWriter writer;
  private final List<SeekingReader> readers = new ArrayList<>();
  private final RecordMarks marks = new RecordMarks();
  private final List<LogListener> listeners = new ArrayList<>(List.of(marks));
  private LongConsumer damageListener = index -> {};

  /**
   * One file of the log.
   *
   * @param bytes the size of the file, used or not
   */
  record Segment(long firstIndex, int bytes) {}

  IndexedLog(RaftLog opened, boolean flushOnCommit) {
    SegmentedJournal<RaftLogEntry> shared = EngineFields.journal(opened);
    super(shared, flushOnCommit);
    this.journal = shared;
    this.writer = new Writer();
  }

  /** Reads the whole log once, and tells this listener of its entries and of all later changes. */
  void readAndFollow(LogListener listener) {
    listeners.add(listener);
    try (RaftLogReader reader = openReader(1)) {
      while (reader.hasNext()) {
        tellAppended(reader.next());
      }
    }
  }

  /** Sets the listener for the index of each record that a reader finds damaged. */
  void onDamage(LongConsumer listener) {
    damageListener = listener;
  }

  void verify(Indexed<RaftLogEntry> read) {
    if (marks.contradicts(read)) {
      damageListener.accept(read.index());
    }
  }

  /** A reader finds no record at this index. */
  void verifyEnd(long index) {
    if (index <= writer.getLastIndex()) {
      damageListener.accept(index);
    }
  }

  private void tellAppended(Indexed<RaftLogEntry> entry) {
    listeners.forEach(listener -> listener.appended(entry));
  }

  private void tellRemoved() {
    listeners.forEach(listener -> listener.keeps(firstIndex(), writer.getLastIndex()));
  }

  @Override
  public RaftLogWriter writer() {
    return writer;
  }

  /** Ignores the mode, as the engine's log does. */
  @Override
  public RaftLogReader openReader(long index, JournalReader.Mode mode) {
    SeekingReader reader = new SeekingReader(this, journal, index);
    readers.add(reader);
    return reader;
  }

  void forget(SeekingReader closed) {
    readers.remove(closed);
  }

  /** Keeps the engine from compacting by itself: see {@link Compactor}. */
  @Override
  public boolean isCompactable(long index) {
    return false;
  }

  long firstIndex() {
    return journal.segments().iterator().next().index();
  }

  /** The segments that start at or before this index, the oldest first. */
  List<Segment> segmentsUpTo(long index) {
    List<Segment> segments = new ArrayList<>();
    for (JournalSegment<RaftLogEntry> segment : journal.segments()) {
      if (segment.index() <= index) {
        segments.add(new Segment(segment.index(), segment.descriptor().maxSegmentSize()));
      }
    }
    return segments;
  }

  /** The term of an entry; 0 when it is not in the log or cannot be read. */
  long termAt(long index) {
    Indexed<RaftLogEntry> entry = entry(index);
    return entry == null ? 0 : entry.entry().term();
  }

  private @Nullable Indexed<RaftLogEntry> entry(long index) {
    if (index < firstIndex() || index > writer.getLastIndex()) {
      return null;
    }
    try (RaftLogReader reader = openReader(index + 1)) {
      Indexed<RaftLogEntry> entry = reader.getCurrentEntry();
      return entry != null && entry.index() == index ? entry : null;
    }
  }

  /** Deletes the segments before the one with this index. */
  @Override
  public void compact(long index) {
    long first = journal.getCompactableIndex(index);
    readers.forEach(reader -> reader.leaveSegmentsBefore(first));
    journal.compact(index);
    tellRemoved();
  }

  /** Deletes all segments. The log must end before this index, and then starts at it. */
  void restartAt(long index) {
    readers.forEach(reader -> reader.leaveSegmentsBefore(index));
    writer.reset(index);
  }

  private final class Writer extends RaftLogWriter {
    Writer() {
      super(journal.writer(), IndexedLog.this);
    }

    @Override
    public <T extends RaftLogEntry> Indexed<T> append(T entry) {
      Indexed<T> appended = super.append(entry);
      tellAppended(new Indexed<>(appended.index(), entry, appended.size()));
      return appended;
    }

    @Override
    public void truncate(long index) {
      super.truncate(index);
      tellRemoved();
    }

    @Override
    public void reset(long index) {
      super.reset(index);
      tellRemoved();
    }

    /**
     * Finds the last entry even if the last segment is empty, as after a crash while it was
     * started. The engine would take the log for empty, and vote for any candidate.
     */
    @Override
    public @Nullable Indexed<RaftLogEntry> getLastEntry() {
      Indexed<RaftLogEntry> last = super.getLastEntry();
      return last == null ? entry(getLastIndex()) : last;
    }
  }
}
