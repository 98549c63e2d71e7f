package io.lifeboat.cluster.nemesis.load;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.workload.WorkloadGenerator.ExtraLoad;
import java.util.concurrent.CompletableFuture;

/** Adds operations to the workload. */
public final class LoadBurst extends Fault<NemesisCommand.LoadBurst> {

  public LoadBurst() {
    super(
        describe(NemesisCommand.LoadBurst.class, Targets.CLUSTER, FaultKind.LOAD_BURST)
            .in(Family.LOAD)
            .takes(
                Parameter.whole("operationsPerSecond", 1, NemesisCommand.LoadBurst.MAX_RATE, 1_000)
                    .required())
            .diagnosedAs("overload"));
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.LoadBurst command) {
    return Strain.begin(context, new ExtraLoad(command.operationsPerSecond(), 0, 0, null));
  }
}
