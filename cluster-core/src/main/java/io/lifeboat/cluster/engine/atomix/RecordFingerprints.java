package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.storage.log.entry.OperationEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.storage.log.entry.SessionEntry;
import io.atomix.protocols.raft.storage.log.entry.TimestampedEntry;
import io.atomix.storage.journal.Indexed;
import java.util.Arrays;

/**
 * Which entry belongs at each index of the log. The engine's checksum covers the content of a
 * record but not its place, so a mark needs only the fields that tell entries apart. Confined to
 * the node's Raft thread.
 */
final class RecordFingerprints implements LogListener {
  private static final int LEAST_ROOM = 1_024;

  /** Odd, with evenly spread bits: 2^64 divided by the golden ratio. */
  private static final long MIXER = 0x9e37_79b9_7f4a_7c15L;

  private long[] marks = new long[LEAST_ROOM];
  private long first;
  private int count;

  @Override
  public void onAppended(Indexed<RaftLogEntry> entry) {
    if (entry.index() != first + count) {
      first = entry.index();
      count = 0;
    }
    if (count == marks.length) {
      marks = Arrays.copyOf(marks, 2 * count);
    }
    marks[count++] = fingerprintOf(entry.entry());
  }

  @Override
  public void onTrimmedTo(long firstIndex, long lastIndex) {
    int from = Math.clamp(firstIndex - first, 0, count);
    count = Math.clamp(lastIndex + 1 - first, from, count) - from;
    first += from;
    marks = Arrays.copyOfRange(marks, from, from + count + LEAST_ROOM);
  }

  /** Makes the entry that was found at this index a mismatch, until it is replaced. */
  void invalidate(long index) {
    long at = index - first;
    if (at >= 0 && at < count) {
      marks[(int) at] = ~marks[(int) at];
    }
  }

  /** Whether another entry was written at this index. */
  boolean isMismatch(Indexed<RaftLogEntry> read) {
    long at = read.index() - first;
    return at >= 0 && at < count && marks[(int) at] != fingerprintOf(read.entry());
  }

  private static long fingerprintOf(RaftLogEntry entry) {
    long mark = entry.term() * MIXER + entry.getClass().getName().hashCode();
    if (entry instanceof TimestampedEntry timestamped) {
      mark = mark * MIXER + timestamped.timestamp();
    }
    if (entry instanceof SessionEntry session) {
      mark = mark * MIXER + session.session();
    }
    if (entry instanceof OperationEntry operation) {
      mark = mark * MIXER + operation.sequenceNumber();
    }
    return mark;
  }
}
