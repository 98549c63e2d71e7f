package io.lifeboat.cluster.detection.files;

import io.lifeboat.cluster.engine.RecordSource;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.journal.RecordChecksums;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the checksum of each record soon after the engine has written it ({@link
 * RecordChecksums}), on a separate thread, so that no Raft thread spends time on it.
 */
public final class RecordChecksumWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RecordChecksumWriter.class);

  /** The delay after a new record. The records that follow within it are handled together. */
  private static final long SOON_MS = 20;

  /** The period of looking for nodes that have started, and of repeating what failed. */
  private static final long EVERY_MS = 250;

  private final ClusterContext context;
  private final Map<NodeId, NodeChecksums> kept = new HashMap<>();
  private final AtomicBoolean isScheduled = new AtomicBoolean();
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().name("record-marks").daemon(true).factory());

  private record NodeChecksums(RecordSource process, RecordChecksums marks) {}

  public RecordChecksumWriter(ClusterContext context) {
    this.context = context;
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    var _ =
        thread.scheduleWithFixedDelay(
            this::writeNewChecksums, EVERY_MS, EVERY_MS, TimeUnit.MILLISECONDS);
  }

  private void scheduleWrite() {
    if (isScheduled.compareAndSet(false, true)) {
      try {
        var _ = thread.schedule(this::writeNewChecksums, SOON_MS, TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException closed) {
        LOG.trace("No checksums are stored after the end", closed);
      }
    }
  }

  private void writeNewChecksums() {
    isScheduled.set(false);
    try {
      removeStoppedNodes();
      for (NodeHandle handle : context.nodeHandles()) {
        if (handle.process() instanceof RecordSource process) {
          writeChecksums(handle.node(), process);
        }
      }
    } catch (RuntimeException e) {
      LOG.error("The checksums of records could not be noted; tried again", e);
    }
  }

  /** Removes the entries of stopped processes. */
  private void removeStoppedNodes() {
    kept.entrySet()
        .removeIf(one ->
            context
                .find(one.getKey())
                .filter(handle -> one.getValue().process().equals(handle.process()))
                .isEmpty());
  }

  private void writeChecksums(NodeId node, RecordSource process) {
    try {
      NodeChecksums now = kept.get(node);
      if (now == null) {
        now =
            new NodeChecksums(
                process, RecordChecksums.open(node, context.data.of(node), process::segments));
        kept.put(node, now);
        process.onNewRecords(this::scheduleWrite);
      }
      AcknowledgedState.PendingRange news = process.newRecords();
      now.marks.storeUpTo(news.changedFrom(), news.upTo());
      process.confirmNewRecords();
    } catch (NoSuchFileException ended) {
      LOG.debug("The files of {} are gone", node, ended);
    } catch (IOException e) {
      LOG.warn("The checksums of {} could not be noted: {}", node, e.toString());
    }
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
