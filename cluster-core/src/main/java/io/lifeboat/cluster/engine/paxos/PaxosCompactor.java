package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.ChangedInMemoryException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a node's records by a checkpoint when its file has grown. Another thread encodes and
 * writes it, because a large state would keep the node silent for longer than an election timeout.
 * Runs on the node's thread.
 */
final class PaxosCompactor {
  private static final Logger LOG = LoggerFactory.getLogger(PaxosCompactor.class);
  private static final long SMALLEST_DUE_BYTES = 2 << 20;
  private static final long SMALL_GROWTH_BYTES = 16 << 20;

  private final Environment environment;
  private final NodeId self;
  private final PaxosDisk disk;
  private final SessionStore store;
  private long dueBytes = SMALLEST_DUE_BYTES;
  private @Nullable Compaction running;

  private record Compaction(PaxosDisk.Replacement file, CompletableFuture<Void> written) {}

  PaxosCompactor(Environment environment, NodeId self, PaxosDisk disk, SessionStore store) {
    this.environment = environment;
    this.self = self;
    this.disk = disk;
    this.store = store;
  }

  /** A small file may grow fourfold. A large one only doubles, because a start reads it whole. */
  void onCheckpoint(long bytes) {
    dueBytes =
        SMALLEST_DUE_BYTES + bytes + Math.max(bytes, Math.min(3 * bytes, SMALL_GROWTH_BYTES));
  }

  /** Starts a compaction that is due, or completes one whose file is written. */
  void advance(boolean mayStart) throws IOException {
    Compaction open = running;
    if (open == null && mayStart && disk.size() >= dueBytes) {
      start();
    } else if (open != null && open.written.isDone()) {
      running = null;
      complete(open);
    }
  }

  private void start() {
    Supplier<Bytes> state = store.captureState();
    List<DiskRecord> records = disk.memory().toCompactedRecords(Bytes.NONE);
    PaxosDisk.Replacement file = disk.startReplacement();
    Runnable write =
        () -> {
          records.replaceAll(each ->
              each instanceof DiskRecord.Checkpoint empty
                  ? new DiskRecord.Checkpoint(empty.slot(), state.get())
                  : each);
          try {
            file.write(records);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    running =
        new Compaction(
            file, CompletableFuture.runAsync(write, environment.slowWork("paxos-compaction")));
  }

  private void complete(Compaction done) throws IOException {
    try {
      environment.join(done.written);
    } catch (CompletionException e) {
      done.file.abandon();
      if (!(e.getCause() instanceof ChangedInMemoryException damage)) {
        throw e.getCause() instanceof UncheckedIOException io ? io.getCause() : new IOException(e);
      }
      LOG.warn("{} keeps its log, because its memory was changed: {}", self, damage.getMessage());
      dueBytes = 2 * disk.size();
      return;
    }
    done.file.complete();
    onCheckpoint(disk.size());
  }

  /** Drops a compaction in progress. It waits until the other thread has left the file. */
  void abandon() throws IOException {
    Compaction open = running;
    running = null;
    if (open != null) {
      environment.join(open.written.exceptionally(_ -> null));
      open.file.abandon();
    }
  }

  /** Replaces the file at once, because the state no longer follows from its records. */
  void compactNow() throws IOException {
    abandon();
    disk.replace(disk.memory().toCompactedRecords(store.state()));
    onCheckpoint(disk.size());
  }
}
