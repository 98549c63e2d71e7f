package io.lifeboat.cluster.engine.session;

import io.lifeboat.cluster.model.NodeId;
import java.util.concurrent.CompletableFuture;

/**
 * Sends client operations to a cluster that does not run the engine. Both calls fail when the node
 * cannot answer; {@link RetryLaterException} means that it does not lead.
 */
public interface CommandPort {

  /**
   * Applies a command once, however often it is sent with this number.
   *
   * @param session the client's session, which never expires and has one command at a time
   * @param operation the name of the operation
   */
  CompletableFuture<byte[]> command(
      NodeId to, long session, long number, String operation, byte[] argument);

  /** Reads a value that includes all acknowledged commands. */
  CompletableFuture<byte[]> read(NodeId to, String operation, byte[] argument);

  /** Thrown when the node does not lead or is overloaded. */
  final class RetryLaterException extends Exception {
    private static final long serialVersionUID = 1L;

    public RetryLaterException() {
      super("another node leads", null, false, false);
    }
  }
}
