package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.node.Outcomes;
import java.util.concurrent.CompletableFuture;

/** Changes one value in the database file of a running member. */
public final class CorruptStore extends Fault<NemesisCommand.CorruptStore> {

  public CorruptStore() {
    super(
        describe(NemesisCommand.CorruptStore.class, Targets.NODE, FaultKind.FILES)
            .when(Precondition.RUNNING)
            .needs(FaultCapability.EXTERNAL_PROGRAM)
            .awaitsNode()
            .damagesStore()
            .diagnosedAs("file-damage")
            .notDrafted());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.CorruptStore command) {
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
