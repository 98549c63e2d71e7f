package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.util.concurrent.CompletableFuture;

/**
 * Gives a member a small quota, and fills it. A quota is a flag, so injecting and reverting both
 * restart the member.
 */
public final class SmallQuota extends Fault<NemesisCommand.SmallQuota> {
  private static final long RETRY_MS = 200;

  public SmallQuota() {
    super(
        describe(NemesisCommand.SmallQuota.class, Targets.NODE, FaultKind.QUOTA)
            .when(Precondition.RUNNING)
            .effect(Effect.PAUSES_NODE)
            .needs(FaultCapability.EXTERNAL_PROGRAM)
            .harm(Harm.DISTURBS_SERVICE)
            .diagnosedAs("quota-exceeded")
            .notDrafted());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.SmallQuota command) {
    NodeHandle handle = context.handle();
    ExternalCluster external = context.external();
    if (handle.isBusy()) {
      return Outcomes.unavailable(handle);
    }
    if (context.isActiveAnywhere()) {
      return context.refuse(external.explain(ExternalCluster.Situation.QUOTA_ACTIVE));
    }
    CompletableFuture<Outcome> injected = new CompletableFuture<>();
    context.begin(new Filled(context, handle, injected));
    external.setSmallQuota(handle.node(), true);
    context
        .parts
        .processes()
        .restart(context.id, handle, 0)
        .thenCompose(restarted -> external.fillStore(handle.node()))
        .whenCompleteAsync(
            (filled, error) -> {
              if (error == null) {
                context.markVerified(external.explain(ExternalCluster.Situation.NO_SPACE).of());
              }
              injected.complete(
                  error == null ? Outcome.Ok.PLAIN : new Outcome.Info(Outcomes.reasonOf(error)));
            },
            context::run);
    return injected;
  }

  /** Reverting waits for the injection, because that would raise the alarm again. */
  private record Filled(
      FaultContext context, NodeHandle handle, CompletableFuture<Outcome> injected)
      implements Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      CompletableFuture<Void> reverted = new CompletableFuture<>();
      injected.thenRunAsync(
          () -> {
            context.external().setSmallQuota(handle.node(), false);
            restoreQuota(cause, reverted);
          },
          context::run);
      return reverted;
    }

    /** A member that is frozen, starting or busy cannot be restarted yet, so this tries again. */
    private void restoreQuota(CommandId cause, CompletableFuture<Void> reverted) {
      if (context.external().runsWithSmallQuota(handle.node())) {
        context
            .parts
            .processes()
            .restart(cause, handle, 0)
            .whenComplete((outcome, error) ->
                context.cluster.schedule(
                    outcome instanceof Outcome.Ok ? 0 : RETRY_MS,
                    () -> restoreQuota(cause, reverted)));
      } else {
        context.external().disarmSpaceAlarm();
        reverted.complete(null);
      }
    }
  }
}
