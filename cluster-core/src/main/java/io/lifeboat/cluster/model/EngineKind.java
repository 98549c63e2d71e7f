package io.lifeboat.cluster.model;

import com.google.common.collect.ImmutableSet;
import java.util.Locale;
import java.util.Set;

/** The implementations of consensus that a cluster can run on. */
public enum EngineKind {
  ATOMIX(Algorithm.RAFT, Trait.VISIBLE_LOG, Trait.READABLE_FILES),
  PAXOS(Algorithm.PAXOS, Trait.VISIBLE_LOG, Trait.READABLE_FILES),
  /** The etcd that is installed on this machine. */
  ETCD(Algorithm.RAFT, Trait.REVISIONS, Trait.ALWAYS_FLUSHES);

  /** A property of an engine that decides what its facts mean, and what can be shown of it. */
  public enum Trait {
    /** Nodes report their own log entries. Without it, only the indices in messages are known. */
    VISIBLE_LOG,
    /** Lifeboat can read the files of the nodes, and save them as a checkpoint. */
    READABLE_FILES,
    /** Digests and values belong to revisions of the store, not to indices of the log. */
    REVISIONS,
    /** Every commit is flushed to disk, whatever the cluster's settings are. */
    ALWAYS_FLUSHES
  }

  /** The system property with the path of etcd, if it is not the one on the PATH. */
  public static final String ETCD_PATH = "lifeboat.etcd";

  /** The system property with the path of a newer etcd, to which members can be upgraded. */
  public static final String NEW_ETCD_PATH = "lifeboat.etcd.new";

  private final Algorithm algorithm;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
  private final Set<Trait> traits;

  EngineKind(Algorithm algorithm, Trait... traits) {
    this.algorithm = algorithm;
    this.traits = ImmutableSet.copyOf(traits);
  }

  /** The engine that runs an algorithm unless another one is named. */
  public static EngineKind of(Algorithm algorithm) {
    return algorithm == Algorithm.RAFT ? ATOMIX : PAXOS;
  }

  public Algorithm algorithm() {
    return algorithm;
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** Whether it is a program that Lifeboat does not contain, so its nodes are always processes. */
  public boolean isExternal() {
    return this == ETCD;
  }

  /** Whether it is the engine that runs its algorithm unless another one is named. */
  public boolean isImplied() {
    return this == of(algorithm);
  }

  /** The name in files and on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The display name, which is the same in all languages. */
  public String title() {
    return isImplied() ? algorithm.title() : word();
  }
}
