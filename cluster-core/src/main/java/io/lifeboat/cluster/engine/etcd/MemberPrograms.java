package io.lifeboat.cluster.engine.etcd;

import com.google.common.base.Suppliers;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which of two programs is installed on each member's machine. Thread-safe. */
final class MemberPrograms {
  private static final Logger LOG = LoggerFactory.getLogger(MemberPrograms.class);

  /** A program that is not usable would otherwise be started at each call. */
  private static final Supplier<Optional<EtcdProgram>> ON_PATH =
      Suppliers.memoize(MemberPrograms::findOnPath);

  final EtcdProgram old;
  private final @Nullable EtcdProgram newer;
  private final @Nullable EtcdProgram onPath;
  private final Map<NodeId, EtcdProgram> installed = new HashMap<>();

  /** Kept apart until the start, because only then is it known whether the member is a new one. */
  private final Map<NodeId, EtcdProgram> chosen = new HashMap<>();

  /**
   * @param onPath the one that runs without {@code --etcd}; the new one, if none is named and it
   *     fits
   */
  MemberPrograms(EtcdProgram old, @Nullable EtcdProgram named, @Nullable EtcdProgram onPath) {
    this.old = old;
    this.newer = named == null && onPath != null && onPath.follows(old) ? onPath : named;
    this.onPath = onPath;
  }

  /** Those of {@code --etcd} and {@code --new-etcd}. */
  static MemberPrograms find() throws IOException {
    String named = System.getProperty(EngineKind.NEW_ETCD_PATH);
    EtcdProgram old = EtcdProgram.find();
    return new MemberPrograms(
        old,
        named == null ? null : EtcdProgram.find(named, List.of()),
        System.getProperty(EngineKind.ETCD_PATH) == null ? old : ON_PATH.get().orElse(null));
  }

  private static Optional<EtcdProgram> findOnPath() {
    try {
      return Optional.of(EtcdProgram.find(null, EtcdProgram.searchFolders()));
    } catch (IOException e) {
      LOG.debug("Only the named etcd is usable: {}", e.toString());
      return Optional.empty();
    }
  }

  /** etcd supports an upgrade only to the next minor version, which may not be released yet. */
  Optional<Phrase> upgradeObstacle() {
    if (newer != null && newer.follows(old)) {
      return Optional.empty();
    }
    Phrase obstacle =
        newer == null
            ? Explanation.ETCD_NO_NEW_PROGRAM.of()
            : Explanation.ETCD_NOT_NEXT_VERSION.of(
                old.version(), "3." + (old.minor() + 1), newer.version());
    return Optional.of(
        onPath == null || onPath.minor() == EtcdProgram.OLDEST_MINOR
            ? obstacle
            : Explanation.ETCD_OR_FROM_OLDER.of(
                obstacle, "3." + (onPath.minor() - 1), onPath.version()));
  }

  /** The program that a value of {@code --program} stands for. */
  EtcdProgram named(String word) throws IOException {
    if (word.equals("old")) {
      return old;
    }
    if (!word.equals("new")) {
      throw new ExplainedIOException(Explanation.ETCD_BAD_PROGRAM.of(word));
    }
    if (newer == null) {
      throw new ExplainedIOException(Explanation.ETCD_NO_NEW_PROGRAM.of());
    }
    return newer;
  }

  synchronized void choose(NodeId node, EtcdProgram program) {
    chosen.put(node, program);
  }

  /**
   * The program for a start, which stays for later ones.
   *
   * @param isNewMember it stands for a new machine, even under the name of a former member
   */
  synchronized EtcdProgram takeStart(
      NodeId node, boolean isNewMember, @Nullable String clusterVersion) {
    EtcdProgram choice = chosen.remove(node);
    if (choice != null) {
      installed.put(node, choice);
    } else if (isNewMember || !installed.containsKey(node)) {
      boolean hasRisen = clusterVersion != null && EtcdProgram.minor(clusterVersion) > old.minor();
      installed.put(node, hasRisen && newer != null ? newer : old);
    }
    return of(node);
  }

  /** The program of the node's last start. */
  synchronized EtcdProgram of(NodeId node) {
    return installed.getOrDefault(node, old);
  }
}
