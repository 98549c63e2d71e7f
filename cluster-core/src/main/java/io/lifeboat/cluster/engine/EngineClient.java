package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.model.NodeId;
import java.util.concurrent.CompletableFuture;

/** Sends operations to the nodes of an engine. It is notified of leader changes. */
public interface EngineClient extends LeaderListener, AutoCloseable {
  /**
   * Submits an operation. The future never completes exceptionally.
   *
   * @param timeoutMs the time after which an unanswered operation ends as not known, or as failed
   *     if nothing was sent
   */
  CompletableFuture<OperationResult> submit(Operation operation, long timeoutMs);

  /**
   * Reads from one node's own replica, over the network as a client would. The answer may be out of
   * date. No other node is asked.
   *
   * @param read a {@link Operation.Get} or a {@link Operation.Scan}
   */
  CompletableFuture<OperationResult> localRead(NodeId node, Operation read, long timeoutMs);

  /**
   * Gives up all sessions, because the next leader may lack their entries. Writes that were sent
   * but not answered end as not known.
   */
  void abandonSessions();

  /**
   * Has this write end as not known if its leader changes, in place of the one named before. It
   * would otherwise be repeated to the next leader, which hides whether the first attempt survived.
   */
  default void doNotRepeat(Operation write) {}

  /** Ends all operations. Those that were sent but not answered end as not known. */
  @Override
  void close();
}
