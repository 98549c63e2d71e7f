package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Notices when a member's files do not continue the cluster that is shown: after a restore, with
 * {@code --force-new-cluster}, or when all files are gone. Each data directory gets a file with the
 * name of its history. The console shows one history at a time. Thread-safe.
 */
final class History {
  static final String MARKER = "member/lifeboat-history";
  private static final int MAX_BYTES = 100;

  private final Set<NodeId> ran = new HashSet<>();
  private @Nullable String current;
  private boolean isRestored;

  /**
   * Decides which history a member starts in.
   *
   * @param others the members that run
   * @return where a new history comes from; empty if the current one continues
   * @throws IOException if it would start another history while members run
   */
  synchronized Optional<HistoryOrigin> admit(
      NodeId node, Path directory, MemberFlags.Start start, List<NodeId> others)
      throws IOException {
    Path marker = directory.resolve(MARKER);
    boolean hasLog = new EtcdFiles().hasLog(directory);
    String own = hasLog && Files.exists(marker) ? TextFile.read(marker, MAX_BYTES).strip() : null;
    HistoryOrigin origin = null;
    if (hasLog && start.forcesNewCluster()) {
      origin = HistoryOrigin.SURVIVOR;
    } else if (own != null) {
      origin = current == null || own.equals(current) ? null : HistoryOrigin.EARLIER_FILES;
    } else if (hasLog && EtcdFiles.hasSnapshot(directory)) {
      // All members are restored from one snapshot, and start one after the other.
      origin = isRestored && !ran.contains(node) ? null : HistoryOrigin.SNAPSHOT;
    } else if (!hasLog && !start.joins() && ran.contains(node) && others.isEmpty()) {
      origin = HistoryOrigin.NOTHING;
    }
    if (origin != null && !others.isEmpty()) {
      throw new ExplainedIOException(Explanation.ETCD_OTHER_HISTORY.of(others));
    }
    if (origin != null || current == null) {
      current =
          own == null || origin == HistoryOrigin.SURVIVOR ? UUID.randomUUID().toString() : own;
      isRestored = origin == HistoryOrigin.SNAPSHOT;
      ran.clear();
    }
    return Optional.ofNullable(origin);
  }

  /** Call this when etcd has opened the directory. */
  synchronized void markStarted(NodeId node, Path directory) throws IOException {
    ran.add(node);
    DurableFile.replace(
        directory.resolve(MARKER), (current + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
