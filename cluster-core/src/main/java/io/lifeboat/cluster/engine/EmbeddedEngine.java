package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.network.MessageClassifier;
import io.lifeboat.cluster.network.TcpEndpoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** An engine whose nodes are objects in a process of Lifeboat, and use its network. */
public non-sealed interface EmbeddedEngine extends Engine {
  /** Recognises the engine's messages, so that faults can select them by kind. */
  MessageClassifier messageClassifier();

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
}
