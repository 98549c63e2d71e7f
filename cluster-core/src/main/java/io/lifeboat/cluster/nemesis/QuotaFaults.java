package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.engine.ExternalCluster.Situation;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.util.concurrent.CompletableFuture;

/**
 * Gives a member of an external engine a small quota, and fills it. A quota is a flag, so injecting
 * and reverting both restart the member. Runs on the conductor's thread.
 */
public record QuotaFaults(
    ClusterContext context,
    FaultLifecycle faults,
    ProcessControl processes,
    ExternalCluster cluster) {
  private static final long RETRY_MS = 200;

  public CompletableFuture<Outcome> inject(CommandId id, NodeHandle handle, long durationMs) {
    if (handle.isBusy()) {
      return Outcomes.unavailable(handle);
    }
    if (!faults.faultsOfKind(FaultKind.QUOTA).isEmpty()) {
      return Outcomes.fail(FailReason.WRONG_STATE, cluster.explain(Situation.QUOTA_ACTIVE));
    }
    CompletableFuture<Outcome> injected = new CompletableFuture<>();
    ActiveFault fault =
        faults.begin(
            FaultKind.QUOTA, handle.node(), id, durationMs, new SmallQuota(this, handle, injected));
    cluster.setSmallQuota(handle.node(), true);
    processes
        .restart(id, handle, 0)
        .thenCompose(restarted -> cluster.fillStore(handle.node()))
        .whenCompleteAsync(
            (filled, error) -> {
              if (error == null) {
                faults.markVerified(fault.id(), cluster.explain(Situation.NO_SPACE).of());
              }
              injected.complete(
                  error == null ? Outcome.Ok.PLAIN : new Outcome.Info(Outcomes.reasonOf(error)));
            },
            context::run);
    return injected;
  }

  /** Reverting waits for the injection, because that would raise the alarm again. */
  private record SmallQuota(
      QuotaFaults owner, NodeHandle handle, CompletableFuture<Outcome> injected)
      implements FaultLifecycle.Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      CompletableFuture<Void> reverted = new CompletableFuture<>();
      injected.thenRunAsync(
          () -> {
            owner.cluster.setSmallQuota(handle.node(), false);
            restoreQuota(cause, reverted);
          },
          owner.context::run);
      return reverted;
    }

    /** A member that is frozen, starting or busy cannot be restarted yet, so this tries again. */
    private void restoreQuota(CommandId cause, CompletableFuture<Void> reverted) {
      if (owner.cluster.runsWithSmallQuota(handle.node())) {
        owner
            .processes
            .restart(cause, handle, 0)
            .whenComplete(
                (outcome, error) ->
                    owner.context.schedule(
                        outcome instanceof Outcome.Ok ? 0 : RETRY_MS,
                        () -> restoreQuota(cause, reverted)));
      } else {
        owner.cluster.disarmSpaceAlarm();
        reverted.complete(null);
      }
    }
  }
}
