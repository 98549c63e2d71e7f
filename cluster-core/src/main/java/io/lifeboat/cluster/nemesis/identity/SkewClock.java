package io.lifeboat.cluster.nemesis.identity;

import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.Hazard;
import io.lifeboat.cluster.nemesis.FaultContext;
import java.util.concurrent.CompletableFuture;

/** Sets a node's wall clock wrong. Its timers are not affected. */
public final class SkewClock extends IdentityFault {

  public SkewClock() {
    super(
        describe(Hazard.SKEW_CLOCK)
            .takes(seconds(Hazard.SKEW_CLOCK))
            .when(Precondition.RUNNING)
            .needs(FaultCapability.PEER_KEYS)
            .diagnosedAs("wrong-clock"));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.CauseHazard command) {
    return change(
        context,
        book -> book.setClockOffset(command.node(), command.seconds()),
        book -> book.setClockOffset(command.node(), 0),
        Explanation.CLOCK_AHEAD.of(command.node(), command.seconds()));
  }
}
