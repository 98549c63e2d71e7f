package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;
import io.atomix.storage.journal.SegmentedJournal;
import org.jspecify.annotations.Nullable;

/**
 * The reader from which the engine applies entries. It verifies an entry before it offers it, and
 * offers none after a damaged one. Confined to the node's Raft thread.
 */
final class ApplyingReader extends SeekingReader implements LogListener {
  private final IndexedLog log;
  private @Nullable Indexed<RaftLogEntry> verified;
  private long expectedIndex;
  private boolean stopped;

  ApplyingReader(IndexedLog log, SegmentedJournal<RaftLogEntry> journal, long index) {
    super(log, journal, index);
    this.log = log;
  }

  @Override
  public boolean hasNext() {
    if (stopped || verified != null) {
      return !stopped;
    }
    if (!log.verifier().isEnabled()) {
      return super.hasNext();
    }
    if (super.getNextIndex() < expectedIndex) {
      reset(
          expectedIndex); // a truncation has left it at a damaged record, which may be rewritten by
      // now
    }
    long index = Math.max(expectedIndex, super.getNextIndex());
    Indexed<RaftLogEntry> entry = super.hasNext() ? super.next() : null;
    if (entry != null && entry.index() == index && !log.isMisplaced(entry)) {
      verified = entry;
    } else if (entry != null || index <= log.expectedLastIndex()) {
      stopped = true;
      log.verifier().onApplyBlocked(index);
    }
    return verified != null;
  }

  @Override
  public long getNextIndex() {
    return verified == null ? super.getNextIndex() : verified.index();
  }

  @Override
  public Indexed<RaftLogEntry> next() {
    Indexed<RaftLogEntry> entry = verified == null ? super.next() : verified;
    verified = null;
    expectedIndex = entry.index() + 1;
    return entry;
  }

  @Override
  public void onAppended(Indexed<RaftLogEntry> entry) {}

  @Override
  public void onTrimmedTo(long firstIndex, long lastIndex) {
    Indexed<RaftLogEntry> early = verified;
    if (early != null) {
      verified = null;
      reset(early.index());
    }
  }
}
