package io.lifeboat.cluster.stepping;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.Algorithm;

/** The sentences with which one algorithm's steps are told. */
record StepWords(
    Explanation polls,
    Explanation preVote,
    Explanation noPreVote,
    Explanation candidate,
    Explanation vote,
    Explanation noVote,
    Explanation elected,
    Explanation ready,
    Explanation writeSent) {

  static StepWords of(Algorithm algorithm) {
    return switch (algorithm) {
      case RAFT ->
          new StepWords(
              Explanation.STEP_POLLS,
              Explanation.STEP_PRE_VOTE,
              Explanation.STEP_NO_PRE_VOTE,
              Explanation.STEP_CANDIDATE,
              Explanation.STEP_VOTE,
              Explanation.STEP_NO_VOTE,
              Explanation.STEP_ELECTED,
              Explanation.STEP_READY,
              Explanation.WRITE_SENT);
      case PAXOS ->
          new StepWords(
              Explanation.STEP_INQUIRES,
              Explanation.STEP_CONSENT,
              Explanation.STEP_NO_CONSENT,
              Explanation.STEP_PREPARES,
              Explanation.STEP_PROMISE,
              Explanation.STEP_NO_PROMISE,
              Explanation.STEP_PROMISED,
              Explanation.STEP_CAUGHT_UP,
              Explanation.WRITE_ACCEPT_SENT);
    };
  }
}
