package io.lifeboat.cluster.node;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates the node processes for one algorithm. */
public interface NodeFactory {
  /**
   * Opens a node's files. It blocks, so never call it on the conductor's thread.
   *
   * @param whenDead called with the reason when the process ends without a command; on any thread
   */
  NodeProcess open(NodeHandle handle, @Nullable CommandId cause, Consumer<Phrase> whenDead)
      throws IOException;

  /** Ends a process that stops gracefully. The future completes when its files are released. */
  CompletableFuture<Void> close(NodeId node, NodeProcess process);

  /** Sets aside the files that a node has on another machine. */
  default void setRemoteFilesAside(NodeId node) {}

  /** Called twice a second. */
  default void sample() {}

  /** Releases what the nodes shared, after all have ended. */
  default void closeAll() {}
}
