package io.lifeboat.cluster.engine;

import java.util.concurrent.CompletableFuture;

/** The part of a fault that runs inside a node, which may be a thread or another process. */
public interface NodeEffect {
  /** The fault's word, by which another process finds the same class. */
  String word();

  /**
   * Runs where the node runs, and must not block.
   *
   * @param amount its strength; by convention, 0 ends the effect
   * @return a measurement that proves the effect, as soon as there is one
   */
  CompletableFuture<Long> applyIn(FaultPoints node, long amount);
}
