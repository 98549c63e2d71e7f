package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Kills a member, and cuts its database file short. */
public final class TearStore extends Fault<NemesisCommand.TearStore> {

  public TearStore() {
    super(
        describe(NemesisCommand.TearStore.class, Targets.NODE, FaultKind.FILES)
            .when(Precondition.MEMBER, Precondition.INTACT_MAJORITY)
            .effect(Effect.STOPS_NODE)
            .needs(FaultCapability.EXTERNAL_PROGRAM)
            .damagesStore()
            .diagnosedAs("file-damage"));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.TearStore command, NodeRules rules) {
    return rules.damageFiles(command.node(), command.evenIfLast());
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.TearStore command) {
    NodeHandle node = context.handle();
    if (node.isBusy() || node.isStarting()) {
      return Outcomes.unavailable(node);
    }
    context.beginOnce();
    if (node.process() != null) {
      context.killProcess(context.handle());
    }
    CompletableFuture<Outcome> torn =
        node.filesFree()
            .handleAsync(
                (_, _) ->
                    Damages.changeFiles(
                        context, context.external()::tearStore, Explanation.STORE_TORN),
                context::run);
    node.holdFilesUntil(torn.thenRun(() -> {}));
    return torn;
  }
}
