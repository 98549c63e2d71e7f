package io.lifeboat.cluster.engine;

import java.util.concurrent.CompletableFuture;

/**
 * The places inside a node at which a fault can act. Each engine implements them where the node
 * runs, so they need no messages between processes.
 */
public interface FaultPoints {
  /**
   * Delays each write of its log, term and vote; 0 ends that.
   *
   * @return how many milliseconds the first delayed write took; fails if there is none
   */
  CompletableFuture<Long> delayDiskWrites(int delayMs);
}
