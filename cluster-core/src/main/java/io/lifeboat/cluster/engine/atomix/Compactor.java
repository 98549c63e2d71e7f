package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.service.RaftServiceContext;
import io.atomix.protocols.raft.storage.snapshot.SnapshotWriter;
import io.atomix.storage.buffer.HeapBuffer;
import io.atomix.utils.serializer.Serializer;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.storage.journal.SnapshotImage;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Takes a snapshot and deletes the segments that it covers (Raft §7). The snapshot is on disk
 * before anything is deleted, so a crash at any point loses nothing. Confined to the node's Raft
 * thread, which does not wait for the snapshot or its file.
 */
final class Compactor {
  private static final int DUE_SEGMENTS = 3;
  private static final long DUE_BYTES = 1 << 20;
  private static final int OVERDUE_SEGMENTS = 32;
  private static final long OVERDUE_BYTES = 8 << 20;

  /**
   * Room for the sessions in a snapshot. A buffer that has to grow needs three times the memory.
   */
  private static final int SESSION_BYTES = 64 * 1024;

  private static final Duration STEP_LIMIT = Duration.ofMinutes(1);

  private final GuardedContext context;
  private final IndexedLog log;
  private final LatestSnapshotStore snapshots;
  private final RaftThread thread;
  private final ReplicaProbe probe;
  private final long segmentBytes;
  private final Runnable beforeRemoval;
  private volatile @Nullable Prepared prepared;

  /**
   * @param state null if the last snapshot covers enough
   */
  private record Prepared(long firstKept, @Nullable SnapshotImage state) {}

  Compactor(GuardedContext context, RaftThread thread, ReplicaProbe probe, Runnable beforeRemoval) {
    this.probe = probe;
    this.context = context;
    this.log = context.getLog();
    this.snapshots = context.getSnapshotStore();
    this.thread = thread;
    this.segmentBytes = context.getStorage().maxLogSegmentSize();
    this.beforeRemoval = beforeRemoval;
  }

  /**
   * A compaction is due when it frees a few segments, and at least as many bytes as the last
   * snapshot has, so that a large state is not written all the time (dissertation §5.1.2). It waits
   * for the end of a restore, because the snapshot would have two states.
   */
  Compaction.Need compactionNeed() {
    if (probe.stagedRestore() != 0) {
      return Compaction.Need.NONE;
    }
    long kept = firstRetainedIndex(Compaction.Extent.ALL_BUT_NEWEST);
    long freed = log.segmentsUpTo(kept - 1).stream().mapToLong(IndexedLog.Segment::bytes).sum();
    long due = Math.max(Math.min(DUE_SEGMENTS * segmentBytes, DUE_BYTES), snapshots.bytes());
    if (freed >= due + Math.min(OVERDUE_SEGMENTS * segmentBytes, OVERDUE_BYTES)) {
      return Compaction.Need.OVERDUE;
    }
    return freed >= due ? Compaction.Need.DUE : Compaction.Need.NONE;
  }

  private long firstRetainedIndex(Compaction.Extent extent) {
    List<IndexedLog.Segment> applied = log.segmentsUpTo(context.getLastApplied());
    if (applied.size() < 2) {
      return log.firstIndex();
    }
    IndexedLog.Segment newestFull = applied.get(applied.size() - 2);
    // A larger segment comes from an earlier start, and would slow down the next one.
    boolean stays =
        extent == Compaction.Extent.ALL_BUT_NEWEST && newestFull.bytes() <= segmentBytes;
    return (stays ? newestFull : applied.getLast()).firstIndex();
  }

  /** Chooses the segments to delete. The result says whether that needs a new snapshot. */
  CompletableFuture<Boolean> prepare(Compaction.Extent extent) {
    long kept = firstRetainedIndex(extent);
    prepared = null;
    if (kept == log.firstIndex()) {
      return CompletableFuture.completedFuture(false);
    }
    // A snapshot that covers all applied entries may not be installed yet.
    if (context.getLastApplied() <= snapshots.index()) {
      prepared = new Prepared(kept, null);
      return CompletableFuture.completedFuture(false);
    }
    return CompletableFuture.runAsync(
            () -> prepared = new Prepared(kept, captureState()),
            context.getServiceManager().executor())
        .thenApply(captured -> true);
  }

  CompletableFuture<Compaction> compact() {
    Prepared plan = prepared;
    prepared = null;
    if (plan == null) {
      return CompletableFuture.completedFuture(Compaction.NOTHING_TO_DO);
    }
    SnapshotImage state = plan.state;
    return state == null
        ? deleteBefore(plan.firstKept)
        : save(state).thenCompose(saved -> deleteBefore(plan.firstKept));
  }

  private CompletableFuture<Void> save(SnapshotImage state) {
    if (state.index() <= snapshots.index()) {
      return CompletableFuture.completedFuture(null); // the leader has sent a newer one meanwhile
    }
    SnapshotImage image =
        SnapshotImage.of(
            state.index(), log.termAt(state.index()), thread.environment.millis(), state.content());
    return snapshots
        .save(image)
        .thenCompose(
            saved -> thread.runWithTimeout(STEP_LIMIT, () -> snapshots.onSnapshotTaken(image)));
  }

  /** Deletes one segment in each task, because closing one blocks the Raft thread. */
  private CompletableFuture<Compaction> deleteBefore(long kept) {
    return thread.callWithTimeout(
        STEP_LIMIT,
        () -> {
          List<IndexedLog.Segment> segments = log.segmentsUpTo(kept);
          if (segments.size() < 2) {
            return CompletableFuture.completedFuture(
                new Compaction(true, log.firstIndex(), snapshots.index()));
          }
          beforeRemoval.run();
          log.compact(segments.get(1).firstIndex());
          return deleteBefore(kept);
        });
  }

  /**
   * Encodes the services and their sessions in the format that the engine installs. Runs on the
   * state thread, between two entries. If memory is damaged, it fails and the log stays. The term
   * and the time are added later.
   */
  private SnapshotImage captureState() {
    long index = context.getLastApplied();
    SnapshotImage unfinished = SnapshotImage.of(index, 0, 0, new byte[0]);
    HeapBuffer buffer = HeapBuffer.allocate(Math.toIntExact(probe.storedBytes() + SESSION_BYTES));
    try (SnapshotWriter out = new LoadedSnapshot(unfinished, snapshots).writerTo(buffer)) {
      for (RaftServiceContext service : context.getServices()) {
        int lengthAt = buffer.position();
        byte[] config =
            Serializer.using(service.serviceType().namespace()).encode(service.serviceConfig());
        out.writeInt(0).writeLong(service.serviceId().id());
        out.writeString(service.serviceType().name()).writeString(service.serviceName());
        out.writeInt(config.length).write(config);
        service.takeSnapshot(out);
        buffer.writeInt(lengthAt, buffer.position() - lengthAt - Integer.BYTES);
      }
      return SnapshotImage.of(index, 0, 0, Arrays.copyOf(buffer.array(), buffer.position()));
    }
  }
}
