package io.lifeboat.cluster.engine.atomix;

import com.google.common.primitives.Bytes;
import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.lifeboat.cluster.storage.journal.SnapshotImage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the parts of a leader's snapshot (Raft §7), and saves it only if its checksum is
 * correct. The engine would install any bytes, including parts from two different leaders. Confined
 * to the node's Raft thread.
 */
final class SnapshotReceiver {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

  private final GuardedContext context;
  private final LatestSnapshotStore snapshots;
  private final Runnable onProgress;
  private @Nullable Transfer transfer;

  /** The answer to the last part, while its snapshot is being saved. */
  private CompletableFuture<InstallResponse> saving =
      CompletableFuture.completedFuture(okResponse());

  /** The parts so far. A term has one leader, which has one snapshot with an index. */
  private static final class Transfer {
    final long term;
    final long index;
    final List<byte[]> parts = new ArrayList<>();

    Transfer(InstallRequest first) {
      this.term = first.term();
      this.index = first.snapshotIndex();
    }
  }

  SnapshotReceiver(GuardedContext context, Runnable onProgress) {
    this.onProgress = onProgress;
    this.context = context;
    this.snapshots = context.getSnapshotStore();
  }

  CompletableFuture<InstallResponse> receive(InstallRequest request) {
    // For the engine each part is a heartbeat: it checks the term and resets its election timer.
    return context
        .getRaftRole()
        .onAppend(AppendGuard.heartbeat(request.term(), request.leader(), 0))
        .thenCompose(heard -> heard.succeeded() ? collect(request) : errorResponse());
  }

  private CompletableFuture<InstallResponse> collect(InstallRequest request) {
    onProgress.run();
    if (request.snapshotIndex() <= snapshots.index()) {
      return CompletableFuture.completedFuture(okResponse());
    }
    if (!saving.isDone()) {
      // Saving a large snapshot outlasts the request. An error for its repetition would make the
      // leader send all parts again.
      return saving.thenComposeAsync(_ -> collect(request), context.getThreadContext());
    }
    if (transfer == null
        || transfer.term != request.term()
        || transfer.index != request.snapshotIndex()) {
      transfer = new Transfer(request);
    }
    if (request.chunkOffset() > transfer.parts.size()) {
      return errorResponse();
    }
    if (request.chunkOffset() == transfer.parts.size()) {
      transfer.parts.add(request.data());
    }
    if (!request.complete()) {
      return CompletableFuture.completedFuture(okResponse());
    }
    byte[] bytes = Bytes.concat(transfer.parts.toArray(byte[][]::new));
    transfer = null;
    SnapshotImage image =
        SnapshotImage.fromReceived(request.snapshotIndex(), request.snapshotTimestamp(), bytes);
    if (!image.isIntact()) {
      LOG.warn("{} rejected a damaged snapshot from {}", context.getName(), request.leader());
      return errorResponse();
    }
    saving =
        snapshots
            .save(image)
            .thenApplyAsync(
                saved -> {
                  snapshots.onSnapshotReceived(image);
                  return okResponse();
                },
                context.getThreadContext());
    return saving.copy();
  }

  private static InstallResponse okResponse() {
    return InstallResponse.builder().withStatus(RaftResponse.Status.OK).build();
  }

  /** The leader starts again with the first part. */
  private static CompletableFuture<InstallResponse> errorResponse() {
    return CompletableFuture.completedFuture(
        InstallResponse.builder()
            .withStatus(RaftResponse.Status.ERROR)
            .withError(RaftError.Type.ILLEGAL_MEMBER_STATE)
            .build());
  }
}
