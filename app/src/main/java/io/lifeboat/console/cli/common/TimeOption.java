package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Phrases;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies the option {@code --time}. */
public final class TimeOption {
  private TimeOption() {}

  /** The kind of time that was asked for, unless the cluster cannot run in it. */
  public static TimeMode require(
      TimeMode time, EngineKind engine, Placement placement, boolean isKept)
      throws UserErrorException {
    Optional<Phrase> reason = NotOffered.time(time, engine, placement, isKept);
    if (reason.isPresent()) {
      throw new UserErrorException(DeploymentMsg.PLAIN, Phrases.toText(reason.get()));
    }
    return time;
  }

  /** Without the option, time is simulated wherever it can be. */
  public static TimeMode orSimulated(
      @Nullable TimeMode asked, EngineKind engine, Placement placement) throws UserErrorException {
    if (asked != null) {
      return require(asked, engine, placement, false);
    }
    boolean isPossible = NotOffered.time(TimeMode.SIMULATED, engine, placement, false).isEmpty();
    return isPossible ? TimeMode.SIMULATED : TimeMode.REAL;
  }
}
