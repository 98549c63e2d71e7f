package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.text.Phrase;

/**
 * Thrown when a node cannot become leader because it lacks entries of the current leader, which
 * stays.
 */
public final class BehindLeaderException extends RefusedByNodeException {
  private static final long serialVersionUID = 1;

  public BehindLeaderException(Phrase reason) {
    super(reason);
  }
}
