package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.storage.log.RaftLog;
import io.atomix.protocols.raft.storage.log.RaftLogReader;
import io.atomix.protocols.raft.storage.log.RaftLogWriter;
import io.atomix.protocols.raft.storage.log.entry.OperationEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;
import io.atomix.storage.journal.JournalReader;
import io.atomix.storage.journal.JournalSegment;
import io.atomix.storage.journal.SegmentedJournal;
import io.lifeboat.cluster.engine.DiskMonitor;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.storage.datadir.FileLease;
import io.lifeboat.cluster.storage.journal.SegmentFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The engine's journal, with {@link SeekingReader}s and without the engine's own compaction.
 * Confined to the node's Raft thread.
 */
final class IndexedLog extends RaftLog {
  private final SegmentedJournal<RaftLogEntry> journal;
  private final Path directory;
  private final boolean flushOnCommit;
  private final DiskMonitor disk;
  private final RaftLogWriter writer;
  private final List<SeekingReader> readers = new ArrayList<>();
  private final RecordFingerprints fingerprints = new RecordFingerprints();
  private final List<LogListener> listeners = new ArrayList<>(List.of(fingerprints));
  private Verifier verifier = new Verifier() {};

  /** The index up to which the last truncation should have kept the entries. */
  private long keptIndex;

  private volatile boolean lacksKeptEntries;

  /** The entries up to this index are on disk. An earlier process may have flushed none. */
  private long flushedIndex;

  /** The first index of the last segment whose name is on disk. */
  private long flushedSegment;

  /** Decides what follows from a damaged record. */
  interface Verifier {
    default boolean isEnabled() {
      return false;
    }

    /** Any reader has met the record. */
    default void onDamagedRecord(long index) {}

    /** The record is committed, and the state machine stops before it. */
    default void onApplyBlocked(long index) {}
  }

  /**
   * One file of the log.
   *
   * @param bytes the size of the file, used or not
   */
  record Segment(long firstIndex, int bytes) {}

  IndexedLog(RaftLog opened, Path directory, boolean flushOnCommit, DiskMonitor disk) {
    SegmentedJournal<RaftLogEntry> shared = EngineFields.journal(opened);
    super(shared, flushOnCommit);
    this.journal = shared;
    this.directory = directory;
    this.flushOnCommit = flushOnCommit;
    this.disk = disk;
    this.writer = new Writer();
  }

  /** Reads the whole log once, and tells these listeners of its entries and of later changes. */
  void replayAndSubscribe(LogListener... added) {
    listeners.addAll(List.of(added));
    try (RaftLogReader reader = openReader(1)) {
      while (reader.hasNext()) {
        notifyAppended(reader.next());
      }
    }
    if (writer.getLastIndex() < firstIndex()) {
      notifyRemoved(); // an empty log may start anywhere
    }
  }

  void setVerifier(Verifier next) {
    verifier = next;
  }

  Verifier verifier() {
    return verifier;
  }

  /** Reports that the log had another entry at this index before the node started. */
  void markMisplaced(long index) {
    fingerprints.invalidate(index);
  }

  boolean isMisplaced(Indexed<RaftLogEntry> read) {
    return fingerprints.isMismatch(read);
  }

  void verify(Indexed<RaftLogEntry> read) {
    if (isMisplaced(read)) {
      verifier.onDamagedRecord(read.index());
    }
  }

  /**
   * The last index that the log should have. When the engine truncates a segment with a damaged
   * record, it drops that record and all later ones.
   */
  long expectedLastIndex() {
    return Math.max(keptIndex, writer.getLastIndex());
  }

  /** Whether the log ends before the {@link #expectedLastIndex}. Callable from any thread. */
  boolean hasLostEntries() {
    return lacksKeptEntries;
  }

  /** A reader finds no record at this index. */
  void verifyEnd(long index) {
    if (index <= writer.getLastIndex()) {
      verifier.onDamagedRecord(index);
    }
  }

  /**
   * Returns when the entries up to this index may be acknowledged. The engine accepts the setting
   * {@code flushOnCommit}, but flushes only a segment that is full.
   */
  void flushUpTo(long index) {
    if (!flushOnCommit || index <= flushedIndex) {
      return;
    }
    long segment = List.copyOf(journal.segments()).getLast().index();
    try (var _ = disk.startWrite()) {
      writer.flush();
      if (segment != flushedSegment) {
        DurableFile.syncDirectory(directory);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    flushedIndex = writer.getLastIndex();
    flushedSegment = segment;
  }

  private void notifyAppended(Indexed<RaftLogEntry> entry) {
    listeners.forEach(listener -> listener.onAppended(entry));
  }

  private void notifyRemoved() {
    flushedIndex = Math.min(flushedIndex, writer.getLastIndex());
    flushedSegment = 0;
    listeners.forEach(listener -> listener.onTrimmedTo(firstIndex(), writer.getLastIndex()));
  }

  @Override
  public RaftLogWriter writer() {
    return writer;
  }

  /** Only the state machine asks for committed entries. The engine's log ignores the mode. */
  @Override
  public RaftLogReader openReader(long index, JournalReader.Mode mode) {
    SeekingReader reader =
        mode == JournalReader.Mode.COMMITS
            ? new ApplyingReader(this, journal, index)
            : new SeekingReader(this, journal, index);
    if (reader instanceof LogListener listener) {
      listeners.add(listener);
    }
    readers.add(reader);
    return reader;
  }

  void removeReader(SeekingReader closed) {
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

  /** The files of an open log, without reading their headers. Callable from any thread. */
  static List<SegmentFile.Name> filesOf(RaftLog log) {
    List<SegmentFile.Name> files = new ArrayList<>();
    for (JournalSegment<RaftLogEntry> segment : EngineFields.journal(log).segments()) {
      files.add(new SegmentFile.Name(segment.file().file().toPath(), segment.index()));
    }
    return files;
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

  /** The first index from this one on with a command that has this argument, or 0. */
  long findCommand(byte[] argument, long fromIndex) {
    if (fromIndex > writer.getLastIndex()) {
      return 0;
    }
    try (RaftLogReader reader = openReader(Math.max(fromIndex, firstIndex()))) {
      while (reader.hasNext()) {
        Indexed<RaftLogEntry> read = reader.next();
        if (read.entry() instanceof OperationEntry command
            && Arrays.equals(command.operation().value(), argument)) {
          return read.index();
        }
      }
    }
    return 0;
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
    readers.forEach(reader -> reader.releaseSegmentsBefore(first));
    try (var _ = FileLease.acquireForRemoval(directory)) {
      journal.compact(index);
    }
    notifyRemoved();
  }

  /** Deletes all segments. The log must end before this index, and then starts at it. */
  void restartAt(long index) {
    readers.forEach(reader -> reader.releaseSegmentsBefore(index));
    writer.reset(index);
  }

  private final class Writer extends RaftLogWriter {
    Writer() {
      super(journal.writer(), IndexedLog.this);
    }

    @Override
    public <T extends RaftLogEntry> Indexed<T> append(T entry) {
      Indexed<T> appended;
      try (var _ = disk.startWrite()) {
        listeners.forEach(listener -> listener.beforeAppend(getNextIndex(), entry));
        appended = super.append(entry);
      }
      lacksKeptEntries = appended.index() < keptIndex;
      notifyAppended(new Indexed<>(appended.index(), entry, appended.size()));
      return appended;
    }

    @Override
    public void truncate(long index) {
      keptIndex = Math.min(index, expectedLastIndex());
      try (var _ = FileLease.acquireForRemoval(directory)) {
        super.truncate(index);
      }
      lacksKeptEntries = getLastIndex() < keptIndex;
      notifyRemoved();
    }

    @Override
    public void reset(long index) {
      try (var _ = FileLease.acquireForRemoval(directory)) {
        super.reset(index);
      }
      keptIndex = Math.min(keptIndex, getLastIndex());
      lacksKeptEntries = false;
      notifyRemoved();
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
