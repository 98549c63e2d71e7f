package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;

/** Thrown when the member to remove is not in the leader's committed configuration. */
public final class NoSuchMemberException extends RefusedByNodeException {
  private static final long serialVersionUID = 1;

  public NoSuchMemberException(NodeId node) {
    super(Explanation.NO_MEMBER.of(node));
  }

  public NoSuchMemberException(Phrase message) {
    super(message);
  }
}
