package io.lifeboat.cluster.architecture.canary.detection;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;

/** A canary: it makes an outcome from an English sentence. */
public final class PassesASentence {
  public Outcome outcome() {
    return new Outcome.Info(Explanation.NO_ANSWER.of());
  }
}
