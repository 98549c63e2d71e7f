package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Deletes the log files of a running member. The hunt leaves it out. */
public final class DeleteWal extends Fault<NemesisCommand.DeleteWal> {

  public DeleteWal() {
    super(
        describe(NemesisCommand.DeleteWal.class, Targets.NODE, FaultKind.FILES)
            .when(Precondition.RUNNING, Precondition.INTACT_MAJORITY)
            .needs(FaultCapability.EXTERNAL_PROGRAM, FaultCapability.DELETING_OPEN_FILES)
            .diagnosedAs("disk-wiped")
            .huntWeight(0));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.DeleteWal command, NodeRules rules) {
    return rules
        .requireRunningAndIdle(command.node())
        .or(() -> rules.requireSpareCopy(command.node()));
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.DeleteWal command) {
    context.beginOnce();
    return CompletableFuture.completedFuture(
        Damages.changeFiles(context, context.external()::deleteLog, Explanation.WAL_DELETED));
  }
}
