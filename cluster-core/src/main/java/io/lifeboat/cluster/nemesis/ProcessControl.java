package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.node.NodeHandle;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Stops and starts the node processes for faults. */
public interface ProcessControl {

  /** Starts the node; completes when it has joined the cluster. */
  CompletableFuture<Void> start(NodeHandle handle, @Nullable CommandId cause);

  /** Ends the node's process at once and sets this status. */
  void terminate(NodeHandle handle, NodeStatus status);

  /** Stops a node gracefully, and starts it again after a pause. */
  CompletableFuture<Outcome> restart(CommandId id, NodeHandle handle, long pauseMs);
}
