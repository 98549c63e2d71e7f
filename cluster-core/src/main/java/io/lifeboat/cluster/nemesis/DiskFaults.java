package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Wipes or slows the disk of a node. Runs on the conductor's thread. */
public record DiskFaults(
    ClusterContext context,
    FaultLifecycle faults,
    ProcessControl processes,
    ProcessFaults kills,
    DamagedReplicas damaged) {

  public CompletableFuture<Outcome> wipe(
      CommandId id, NodeHandle handle, NemesisCommand.WipeDisk command) {
    if (faults.isActive(handle.node(), FaultKind.WIPED_DISK)) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, handle.node());
    }
    damaged.markFilesDamaged(handle.node());
    ActiveFault fault =
        faults.register(
            FaultKind.WIPED_DISK, List.of(handle.node()), id, 0, new Wipe(this, handle));
    if (handle.process() != null) {
      kills.endProcess(id, handle);
    }
    faults.markRunning(fault);
    // The deletion waits for the old process to close its files, and the next start for both.
    handle.holdFilesUntil(handle.filesFree().handleAsync((free, error) -> deleteFiles(handle)));
    return handle
        .filesFree()
        .handleAsync(
            (deleted, error) -> {
              if (error != null) {
                faults.markFailed(fault.id(), Outcomes.reasonOf(error), id);
                return new Outcome.Info(Outcomes.reasonOf(error));
              }
              Phrase evidence = Explanation.DISK_WIPED.of(handle.node());
              faults.markVerified(fault.id(), evidence);
              return new Outcome.Ok(evidence);
            },
            context::run);
  }

  private @Nullable Void deleteFiles(NodeHandle handle) {
    try {
      context.data.delete(handle.node());
      return null;
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  /** Lasts until the node runs again. Reverting it cannot bring the files back. */
  private record Wipe(DiskFaults owner, NodeHandle wiped) implements FaultLifecycle.Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      if (wiped.status() != NodeStatus.KILLED) {
        return CompletableFuture.completedFuture(null);
      }
      return owner
          .processes
          .start(wiped, cause)
          .exceptionallyCompose(
              error ->
                  wiped.isQuarantined()
                      ? CompletableFuture.completedFuture(null)
                      : CompletableFuture.failedFuture(error));
    }

    @Override
    public void onNodeOpened(ActiveFault fault, NodeHandle handle, @Nullable CommandId cause) {
      if (!handle.equals(wiped)) {
        return;
      }
      // An external member may still exit over its empty disk, and its start then fails.
      Runnable complete = () -> owner.faults.markCompleted(fault.id(), null, cause);
      CompletableFuture<Void> settled = handle.requireProcess().whenSettled();
      if (settled.state() == Future.State.SUCCESS) {
        complete.run();
      } else {
        var _ = settled.thenRunAsync(complete, owner.context::run);
      }
    }
  }

  public CompletableFuture<Outcome> slowDown(
      CommandId id, NodeHandle handle, NemesisCommand.SlowDisk command) {
    return new Slowdown(
            context,
            faults,
            handle,
            command.delayMs(),
            NodeProcess::delayDiskWrites,
            Explanation.DISK_WRITE_TOOK)
        .begin(FaultKind.SLOW_DISK, id, command.durationMs());
  }
}
