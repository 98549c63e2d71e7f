package io.lifeboat.cluster.engine;

/**
 * Thrown when a node cannot become leader because it lacks entries of the current leader, which
 * stays.
 */
public final class BehindLeaderException extends RefusedByNodeException {
  private static final long serialVersionUID = 1;

  public BehindLeaderException(String reason) {
    super(reason);
  }
}
