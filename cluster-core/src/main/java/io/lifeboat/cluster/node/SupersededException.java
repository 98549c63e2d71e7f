package io.lifeboat.cluster.node;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.ExplainedIOException;

/** Thrown when another command stops a node that is still starting. */
public final class SupersededException extends ExplainedIOException {
  private static final long serialVersionUID = 1L;

  public SupersededException(NodeId node) {
    super(Explanation.ENDED_WHILE_STARTING.of(node));
  }
}
