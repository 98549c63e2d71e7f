package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.engine.ExternalCluster.Situation;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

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

  public CompletableFuture<Outcome> inject(CommandId id, NodeHandle slot, long durationMs) {
    if (slot.status != NodeStatus.RUNNING || slot.busyWith != null) {
      return Outcomes.unavailable(slot);
    }
    if (!faults.faultsOfKind(FaultKind.QUOTA).isEmpty()) {
      return Outcomes.fail(FailReason.WRONG_STATE, cluster.explain(Situation.QUOTA_ACTIVE));
    }
    CompletableFuture<Outcome> injected = new CompletableFuture<>();
    ActiveFault fault =
        faults.register(
            FaultKind.QUOTA,
            List.of(slot.node),
            id,
            durationMs,
            new SmallQuota(this, slot, injected));
    faults.markRunning(fault);
    cluster.setSmallQuota(slot.node, true);
    processes
        .restart(id, slot, 0)
        .thenCompose(restarted -> cluster.fillStore(slot.node))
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
  private record SmallQuota(QuotaFaults owner, NodeHandle slot, CompletableFuture<Outcome> injected)
      implements FaultLifecycle.Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      CompletableFuture<Void> reverted = new CompletableFuture<>();
      injected.thenRunAsync(
          () -> {
            owner.cluster.setSmallQuota(slot.node, false);
            restoreQuota(cause, reverted);
          },
          owner.context::run);
      return reverted;
    }

    /** A member that is frozen, starting or busy cannot be restarted yet, so this tries again. */
    private void restoreQuota(CommandId cause, CompletableFuture<Void> reverted) {
      if (owner.cluster.runsWithSmallQuota(slot.node)) {
        owner
            .processes
            .restart(cause, slot, 0)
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

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      return null; // the refused write verifies it
    }
  }
}
