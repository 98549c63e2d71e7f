package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.fault.FaultDescription.Defect;
import io.lifeboat.cluster.model.Hazard;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.node.Outcomes;
import java.util.concurrent.CompletableFuture;

/** Changes one value in the database file of a running member. */
public final class CorruptStore extends Fault<NemesisCommand.CauseHazard> {

  public CorruptStore() {
    super(
        describe(Hazard.CORRUPT_STORE)
            .when(Precondition.RUNNING)
            .needs(FaultCapability.EXTERNAL_PROGRAM)
            .awaitsNode()
            .damages(Defect.STORE)
            .diagnosedAs("file-damage"));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.CauseHazard command) {
    if (context.handle().isBusy()) {
      return Outcomes.unavailable(context.handle());
    }
    context.beginOnce();
    return context
        .external()
        .corruptStore(command.node())
        .handleAsync((change, error) -> Damages.reportValue(context, change, error), context::run);
  }
}
