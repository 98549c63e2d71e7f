package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import io.atomix.protocols.raft.storage.snapshot.SnapshotStore;
import io.atomix.utils.concurrent.ThreadContext;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.storage.journal.SnapshotFiles;
import io.lifeboat.cluster.storage.journal.SnapshotImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The newest snapshot of a node, in place of the engine's store, which can delete its only snapshot
 * (decision 4). The engine installs and sends it from memory, so damage to the file cannot spread.
 * Confined to the node's Raft thread, except for the methods that only read.
 */
final class LatestSnapshotStore extends SnapshotStore {
  private final SnapshotFiles files;
  private volatile @Nullable ThreadContext stateThread;
  private volatile @Nullable LoadedSnapshot newest;

  /** The newest snapshot, unless it was taken from the running state machine. */
  private volatile @Nullable LoadedSnapshot toInstall;

  LatestSnapshotStore(RaftStorage storage, SnapshotFiles files) throws IOException {
    super(storage);
    this.files = files;
    files.open().ifPresent(this::onSnapshotReceived);
  }

  void setStateThread(ThreadContext thread) {
    stateThread = thread;
  }

  /** The engine's constructor passes the files that it found. They are left alone. */
  @Override
  protected synchronized void completeSnapshot(Snapshot snapshot) {}

  /**
   * The state machine does not see its own snapshots. The engine would install each of them before
   * the next entry, and forget the answers that it keeps for repeated commands.
   */
  @Override
  public @Nullable Snapshot getCurrentSnapshot() {
    ThreadContext applier = stateThread;
    return applier != null && applier.isCurrentContext() ? toInstall : newest;
  }

  /** The last index that the snapshot covers; 0 without one. */
  long index() {
    LoadedSnapshot snapshot = newest;
    return snapshot == null ? 0 : snapshot.index();
  }

  /** The term of the snapshot's last entry; 0 when it is not known. */
  long term() {
    LoadedSnapshot snapshot = newest;
    return snapshot == null ? 0 : snapshot.image().term();
  }

  int bytes() {
    LoadedSnapshot snapshot = newest;
    return snapshot == null ? 0 : snapshot.image().sizeInBytes();
  }

  /** Writes the file on another thread. The snapshot may be used once that is done. */
  CompletableFuture<Void> save(SnapshotImage image) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            files.replaceWith(image);
          } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
          }
        },
        Environment.current().slowWork("save-snapshot"));
  }

  /** Uses a saved snapshot of this node's own state. */
  void onSnapshotTaken(SnapshotImage image) {
    if (image.index() > index()) {
      newest = new LoadedSnapshot(image, this);
      toInstall = null;
    }
  }

  /** Uses a saved snapshot that the state machine must install. */
  void onSnapshotReceived(SnapshotImage image) {
    if (image.index() > index()) {
      LoadedSnapshot snapshot = new LoadedSnapshot(image, this);
      newest = snapshot;
      toInstall = snapshot;
    }
  }

  /**
   * Whether a candidate with this last entry lacks entries of the snapshot (Raft §5.4.1). The
   * engine compares only the logs, and this node's log may end before its snapshot.
   */
  boolean isAheadOf(long lastIndex, long lastTerm) {
    LoadedSnapshot snapshot = newest;
    return snapshot != null && (lastIndex < snapshot.index() || lastTerm < snapshot.image().term());
  }

  /**
   * Verifies the snapshot before its first part is sent, and adds its checksum to the last part.
   *
   * @return null when the snapshot is damaged
   */
  @Nullable InstallRequest prepareInstallRequest(InstallRequest request) {
    LoadedSnapshot snapshot = newest;
    if (snapshot == null || (request.chunkOffset() == 0 && !snapshot.image().isIntact())) {
      return null;
    }
    return new InstallRequest(
        request.term(),
        request.leader(),
        request.snapshotIndex(),
        request.snapshotTimestamp(),
        request.snapshotVersion(),
        request.chunkOffset(),
        request.complete() ? snapshot.image().withTrailer(request.data()) : request.data(),
        request.complete());
  }

  /** Returns when no file is written any longer. */
  @Override
  public void close() {
    files.close();
  }
}
