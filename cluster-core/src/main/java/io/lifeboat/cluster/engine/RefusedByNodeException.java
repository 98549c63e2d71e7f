package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.text.ExplainedException;
import io.lifeboat.cluster.text.Phrase;

/** Thrown when a node refused a request, which certainly had no effect. The message says why. */
public class RefusedByNodeException extends ExplainedException {
  private static final long serialVersionUID = 1;

  public RefusedByNodeException(Phrase reason) {
    super(reason);
  }
}
