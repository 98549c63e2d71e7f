package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.model.NodeId;
import java.util.concurrent.CompletableFuture;

/** A node that can be rebuilt from the state of another one. */
public interface StateCopyingNodeProcess extends NodeProcess {
  /** Replaces the replica's state by that of another node, in memory and on disk. */
  CompletableFuture<Void> copyStateOf(NodeId donor);

  /** While its state is withheld, the node neither sends it nor replaces its log by it. */
  CompletableFuture<Void> withholdState(boolean withheld);
}
