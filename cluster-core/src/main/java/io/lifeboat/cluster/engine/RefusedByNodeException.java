package io.lifeboat.cluster.engine;

/** Thrown when a node refused a request, which certainly had no effect. The message says why. */
public class RefusedByNodeException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public RefusedByNodeException(String reason) {
    super(reason);
  }
}
