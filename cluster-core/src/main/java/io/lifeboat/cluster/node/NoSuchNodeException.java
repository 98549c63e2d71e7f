package io.lifeboat.cluster.node;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.ExplainedException;

/** Thrown when a command names a node that the cluster does not have. */
public final class NoSuchNodeException extends ExplainedException {
  private static final long serialVersionUID = 1L;

  NoSuchNodeException(NodeId node) {
    super(Explanation.NO_SUCH_NODE.of(node));
  }
}
