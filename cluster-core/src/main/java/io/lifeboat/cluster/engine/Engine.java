package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.MessageClassifier;
import io.lifeboat.cluster.network.TcpEndpoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/**
 * A consensus engine. Each one is a package below this one, which nothing else imports, and a line
 * in {@code META-INF/services}.
 */
public interface Engine extends CommandSupport {
  /** An optional ability of an engine's nodes. */
  enum Capability {
    /**
     * They are {@link ReconfigurableNodeProcess}s. A node is rebuilt by removing it and adding it
     * again.
     */
    MEMBERSHIP,
    /** They are {@link JournaledNodeProcess}s. Single records can be inspected and repaired. */
    JOURNAL,
    /**
     * They are {@link StateCopyingNodeProcess}s. A node is rebuilt from a copy of another node's
     * state.
     */
    STATE_COPY
  }

  /** Returns the engine that runs this algorithm. */
  static Engine of(Algorithm algorithm) {
    return (Engine) CommandSupport.of(algorithm);
  }

  /** The engine whose nodes wrote the files with these paths; the first one if none claims them. */
  static Engine thatWrote(Collection<String> files) {
    return ENGINES.stream()
        .map(Engine.class::cast)
        .filter(engine -> files.stream().anyMatch(engine.files()::isOwnFile))
        .findFirst()
        .orElse((Engine) ENGINES.getFirst());
  }

  boolean has(Capability capability);

  /** Recognises the engine's messages, so that faults can select them by kind. */
  MessageClassifier messageClassifier();

  EngineFiles files();

  /**
   * Connects a client.
   *
   * @param attemptTimeoutMs the time after which an unanswered attempt is repeated
   */
  EngineClient connect(ClusterNetwork network, TcpEndpoints tcp, long attemptTimeoutMs);

  /** Opens a node whose files have been checked and prepared. It blocks. */
  NodeProcess open(NodeSetup setup) throws IOException;

  /** Stops a node that this engine has opened. The future completes when its files are released. */
  default CompletableFuture<Void> stop(NodeProcess life, Path directory) {
    return life.discard();
  }

  /** The number of election rounds that a term stands for. */
  default long roundOf(long term) {
    return term;
  }
}
