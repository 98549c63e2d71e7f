package io.lifeboat.cluster.nemesis.identity;

import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.FaultContext;
import java.util.concurrent.CompletableFuture;

/** Sets a node's wall clock wrong. Its timers are not affected. */
public final class SkewClock extends IdentityFault<NemesisCommand.SkewClock> {

  public SkewClock() {
    super(
        describe(NemesisCommand.SkewClock.class, Targets.NODE, FaultKind.CLOCK)
            .takes(Parameter.whole("seconds", -YEAR_SECONDS, YEAR_SECONDS, 7_200))
            .when(Precondition.RUNNING)
            .needs(FaultCapability.PEER_KEYS)
            .diagnosedAs("wrong-clock")
            .notDrafted());
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.SkewClock command) {
    return change(
        context,
        book -> book.setClockOffset(command.node(), command.seconds()),
        book -> book.setClockOffset(command.node(), 0),
        Explanation.CLOCK_AHEAD.of(command.node(), command.seconds()));
  }
}
