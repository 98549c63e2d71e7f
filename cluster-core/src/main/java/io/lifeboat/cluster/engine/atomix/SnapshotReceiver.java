package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.lifeboat.cluster.journal.SnapshotImage;
import java.io.ByteArrayOutputStream;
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
  private @Nullable Transfer transfer;

  /** The parts so far. A term has one leader, which has one snapshot with an index. */
  private static final class Transfer {
    final long term;
    final long index;
    final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int parts;

    Transfer(InstallRequest first) {
      this.term = first.term();
      this.index = first.snapshotIndex();
    }
  }

  SnapshotReceiver(GuardedContext context) {
    this.context = context;
    this.snapshots = context.getSnapshotStore();
  }

  CompletableFuture<InstallResponse> receive(InstallRequest part) {
    // For the engine each part is a heartbeat: it checks the term and resets its election timer.
    return context
        .getRaftRole()
        .onAppend(AppendGuard.heartbeat(part.term(), part.leader(), 0))
        .thenCompose(heard -> heard.succeeded() ? collect(part) : errorResponse());
  }

  private CompletableFuture<InstallResponse> collect(InstallRequest part) {
    if (part.snapshotIndex() <= snapshots.index()) {
      return CompletableFuture.completedFuture(okResponse());
    }
    if (transfer == null
        || transfer.term != part.term()
        || transfer.index != part.snapshotIndex()) {
      transfer = new Transfer(part);
    }
    if (part.chunkOffset() > transfer.parts) {
      return errorResponse();
    }
    if (part.chunkOffset() == transfer.parts) {
      transfer.bytes.writeBytes(part.data());
      transfer.parts++;
    }
    if (!part.complete()) {
      return CompletableFuture.completedFuture(okResponse());
    }
    SnapshotImage image =
        SnapshotImage.fromReceived(
            part.snapshotIndex(), part.snapshotTimestamp(), transfer.bytes.toByteArray());
    transfer = null;
    if (!image.isIntact()) {
      LOG.warn("{} rejected a damaged snapshot from {}", context.getName(), part.leader());
      return errorResponse();
    }
    return snapshots
        .save(image)
        .thenApplyAsync(
            saved -> {
              snapshots.onSnapshotReceived(image);
              return okResponse();
            },
            context.getThreadContext());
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
