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
      if (handle.equals(wiped)) {
        owner.faults.markCompleted(fault.id(), null, cause);
      }
    }
  }

  public CompletableFuture<Outcome> slowDown(
      CommandId id, NodeHandle handle, NemesisCommand.SlowDisk command) {
    if (faults.isActive(handle.node(), FaultKind.SLOW_DISK)) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, handle.node());
    }
    Delay delay = new Delay(this, handle, command.delayMs());
    ActiveFault fault =
        faults.begin(FaultKind.SLOW_DISK, handle.node(), id, command.durationMs(), delay);
    delay.onNodeOpened(fault, handle, id);
    return Outcomes.ok();
  }

  /** A restart does not help, because the new process writes to the same disk. */
  private record Delay(DiskFaults owner, NodeHandle slowed, int delayMs)
      implements FaultLifecycle.Injection {
    @Override
    public void onNodeOpened(ActiveFault fault, NodeHandle handle, @Nullable CommandId cause) {
      NodeProcess process = handle.process();
      if (handle.equals(slowed) && process != null) {
        process
            .delayDiskWrites(delayMs)
            .thenAcceptAsync(
                ms ->
                    owner.faults.markVerified(
                        fault.id(), Explanation.DISK_WRITE_TOOK.of(handle.node(), ms)),
                owner.context::run);
      }
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      NodeProcess process = slowed.process();
      if (process != null) {
        var _ = process.delayDiskWrites(0); // a frozen process answers only when it continues
      }
      return CompletableFuture.completedFuture(null);
    }
  }
}
