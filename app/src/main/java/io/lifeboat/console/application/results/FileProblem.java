package io.lifeboat.console.application.results;

import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;

/** A file that was not scored, or whose score is not final. */
record FileProblem(String file, Kind kind, Text text) {
  /** The kinds of problems. Only a duplicate leaves the table complete. */
  public enum Kind {
    NOT_SCORED,
    INCOMPLETE,
    DUPLICATE
  }

  static FileProblem notScored(String file, Text reason) {
    return new FileProblem(file, Kind.NOT_SCORED, Text.of(ResultMsg.FILE_NOT_SCORED, file, reason));
  }
}
