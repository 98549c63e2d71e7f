package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.nio.file.Path;

/** Thrown when a stored vote can no longer be read, so that the chosen candidate is not known. */
final class VoteFileDamagedException extends ExplainedIOException {
  private static final long serialVersionUID = 1;

  VoteFileDamagedException(Path file) {
    super(Explanation.VOTE_FILE_DAMAGED.of(file.getFileName()));
  }
}
