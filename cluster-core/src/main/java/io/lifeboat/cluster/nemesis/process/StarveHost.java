package io.lifeboat.cluster.nemesis.process;

import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.MachineEffect;
import java.util.concurrent.CompletableFuture;

/** Stops a process again and again, as on an overloaded machine. */
public final class StarveHost extends Fault<NemesisCommand.StarveHost> {

  public StarveHost() {
    super(
        describe(NemesisCommand.StarveHost.class, Targets.NODE, FaultKind.STARVED_HOST)
            .takes(Parameter.whole("pauseMs", 10, 10_000, 300))
            .when(Precondition.RUNNING)
            .needs(FaultCapability.EXTERNAL_PROGRAM, FaultCapability.SUSPENSION)
            .once()
            .diagnosedAs("host-starved"));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.StarveHost command) {
    return new MachineEffect(
            context,
            command.pauseMs(),
            (process, pauseMs) -> context.external().starve(process, pauseMs.intValue()),
            ms -> Explanation.HOST_STARVED.of(command.node(), ms))
        .begin();
  }
}
