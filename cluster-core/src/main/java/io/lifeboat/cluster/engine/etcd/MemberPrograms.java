package io.lifeboat.cluster.engine.etcd;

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
import org.jspecify.annotations.Nullable;

/** Which of two programs is installed on each member's machine. Thread-safe. */
final class MemberPrograms {
  final EtcdProgram old;
  private final @Nullable EtcdProgram newer;
  private final Map<NodeId, EtcdProgram> installed = new HashMap<>();

  /** Kept apart until the start, because only then is it known whether the member is a new one. */
  private final Map<NodeId, EtcdProgram> chosen = new HashMap<>();

  MemberPrograms(EtcdProgram old, @Nullable EtcdProgram newer) {
    this.old = old;
    this.newer = newer;
  }

  /** Those of {@code --etcd} and {@code --new-etcd}. */
  static MemberPrograms find() throws IOException {
    String named = System.getProperty(EngineKind.NEW_ETCD_PATH);
    return new MemberPrograms(
        EtcdProgram.find(), named == null ? null : EtcdProgram.find(named, List.of()));
  }

  /** etcd supports an upgrade only to the next minor version. */
  Optional<Phrase> upgradeObstacle() {
    if (newer == null) {
      return Optional.of(Explanation.ETCD_NO_NEW_PROGRAM.of());
    }
    int next = old.minor() + 1;
    return newer.minor() == next
        ? Optional.empty()
        : Optional.of(
            Explanation.ETCD_NOT_NEXT_VERSION.of(old.version(), "3." + next, newer.version()));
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
