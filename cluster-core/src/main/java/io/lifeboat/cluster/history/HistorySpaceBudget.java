package io.lifeboat.cluster.history;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.history.HistoryNote.Kind;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which facts a history still has space for. The clients' operations are left out at three
 * quarters of the limit, and levels at seven eighths, so that the rest remains for events. Both are
 * left out when the disk is nearly full, because the nodes may use the same disk. Not thread-safe.
 */
final class HistorySpaceBudget {
  /** Only events are written to a disk with less free space than this. */
  static final long DISK_RESERVE = 256L * 1024 * 1024;

  /** How many bytes are written between two checks of the disk. */
  static final long DISK_CHECK_BYTES = 16L * 1024 * 1024;

  /** Space that is reserved for the last notes. */
  private static final int RESERVED_BYTES = 512;

  private final long maxBytes;
  private final LongSupplier freeBytes;
  private long diskCheckedAt;
  private boolean operationsLeftOut;
  private boolean levelsLeftOut;

  /**
   * @param freeBytes the free space on the history's disk
   */
  HistorySpaceBudget(long maxBytes, LongSupplier freeBytes) {
    this.maxBytes = maxBytes;
    this.freeBytes = freeBytes;
  }

  /** Whether a fact is left out before any event is. */
  static boolean isOptional(Fact fact) {
    return fact instanceof Fact.Level || fact instanceof Fact.OperationHistory;
  }

  boolean shouldOmit(Fact fact) {
    return fact instanceof Fact.OperationHistory
        ? operationsLeftOut
        : levelsLeftOut && fact instanceof Fact.Level;
  }

  /** Whether the history may grow to this size. */
  boolean canGrowTo(long bytes) {
    return bytes <= maxBytes - RESERVED_BYTES;
  }

  /** Takes the history's new size. Returns what is left out from now on, or null for no change. */
  @Nullable Kind updateSize(long bytes) {
    if (!levelsLeftOut && (bytes > maxBytes / 8 * 7 || isDiskNearlyFull(bytes))) {
      levelsLeftOut = true;
      operationsLeftOut = true;
      return Kind.LEVELS_LEFT_OUT;
    }
    if (!operationsLeftOut && bytes > maxBytes / 4 * 3) {
      operationsLeftOut = true;
      return Kind.OPERATIONS_LEFT_OUT;
    }
    return null;
  }

  private boolean isDiskNearlyFull(long bytes) {
    if (bytes - diskCheckedAt < DISK_CHECK_BYTES) {
      return false;
    }
    diskCheckedAt = bytes;
    return freeBytes.getAsLong() < DISK_RESERVE;
  }
}
