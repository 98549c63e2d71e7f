package io.lifeboat.cluster.model;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The implementations of consensus that a cluster can run on. */
public enum EngineKind {
  ATOMIX(Algorithm.RAFT),
  PAXOS(Algorithm.PAXOS),
  /** The etcd that is installed on this machine. */
  ETCD(Algorithm.RAFT);

  /** The system property with the path of etcd, if it is not the one on the PATH. */
  public static final String ETCD_PATH = "lifeboat.etcd";

  private final Algorithm algorithm;

  EngineKind(Algorithm algorithm) {
    this.algorithm = algorithm;
  }

  /** The engine that runs an algorithm unless another one is named. */
  public static EngineKind of(Algorithm algorithm) {
    return algorithm == Algorithm.RAFT ? ATOMIX : PAXOS;
  }

  public Algorithm algorithm() {
    return algorithm;
  }

  /** Whether it is another program, whose members users can also change with its own tools. */
  public boolean isExternal() {
    return this == ETCD;
  }

  /** This engine, or null if its algorithm implies it, so that files need not name it. */
  public @Nullable EngineKind unlessImplied() {
    return this == of(algorithm) ? null : this;
  }

  /** The name in files and on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The display name, which is the same in all languages. */
  public String title() {
    return isExternal() ? word() : algorithm.title();
  }
}
