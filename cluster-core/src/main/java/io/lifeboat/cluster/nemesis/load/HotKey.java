package io.lifeboat.cluster.nemesis.load;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.workload.WorkloadGenerator.ExtraLoad;
import java.util.concurrent.CompletableFuture;

/** Sends a share of the workload's operations to one key. */
public final class HotKey extends Fault<NemesisCommand.HotKey> {

  public HotKey() {
    super(
        describe(NemesisCommand.HotKey.class, Targets.CLUSTER, FaultKind.HOT_KEY)
            .in(Family.LOAD)
            .takes(Parameter.whole("percent", 1, 100, 80).required())
            .harm(Harm.NONE));
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.HotKey command) {
    return Strain.begin(
        context,
        new ExtraLoad(0, command.percent(), 0, null),
        counts -> counts.hot(),
        Explanation.OPERATIONS_OF_ONE_KEY);
  }
}
