package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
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
    DamagedReplicas copies) {

  public CompletableFuture<Outcome> wipe(
      CommandId id, NodeHandle slot, NemesisCommand.WipeDisk command) {
    if (slot.status == NodeStatus.REMOVED || slot.status == NodeStatus.STARTING) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.NO_FILES_TO_DAMAGE, slot.node);
    }
    if (!faults.faultsOn(slot.node, FaultKind.WIPED_DISK).isEmpty()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, slot.node);
    }
    if (!command.evenIfLast() && !copies.canDamage(slot.node, context.topology())) {
      return Outcomes.fail(FailReason.UNSAFE, Explanation.LAST_SOUND_FILES);
    }
    copies.markFilesDamaged(slot.node);
    ActiveFault fault =
        faults.register(FaultKind.WIPED_DISK, List.of(slot.node), id, 0, new Wipe(this, slot));
    if (slot.life != null) {
      kills.endProcess(id, slot);
    }
    faults.markRunning(fault);
    // The deletion waits for the old process to close its files, and the next start for both.
    slot.filesFree = slot.filesFree.handleAsync((free, error) -> deleteFiles(slot));
    return slot.filesFree.handleAsync(
        (deleted, error) -> {
          if (error != null) {
            faults.markFailed(fault.id(), Outcomes.reasonOf(error), id);
            return new Outcome.Info(Outcomes.reasonOf(error));
          }
          Phrase evidence = Explanation.DISK_WIPED.of(slot.node);
          faults.markVerified(fault.id(), evidence);
          return new Outcome.Ok(evidence);
        },
        context::run);
  }

  private @Nullable Void deleteFiles(NodeHandle slot) {
    try {
      context.data.delete(slot.node);
      return null;
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  /** Lasts until the node runs again. Reverting it cannot bring the files back. */
  private record Wipe(DiskFaults owner, NodeHandle wiped) implements FaultLifecycle.Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      if (wiped.status != NodeStatus.KILLED) {
        return CompletableFuture.completedFuture(null);
      }
      return owner
          .processes
          .start(wiped, cause)
          .exceptionallyCompose(
              error ->
                  wiped.status == NodeStatus.QUARANTINED
                      ? CompletableFuture.completedFuture(null)
                      : CompletableFuture.failedFuture(error));
    }

    @Override
    public void onNodeOpened(ActiveFault fault, NodeHandle slot, @Nullable CommandId cause) {
      if (slot.equals(wiped)) {
        owner.faults.markCompleted(fault.id(), null, cause);
      }
    }

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      return null; // the deletion verifies it
    }
  }

  public CompletableFuture<Outcome> slowDown(
      CommandId id, NodeHandle slot, NemesisCommand.SlowDisk command) {
    if (command.delayMs() < 1 || command.delayMs() > NemesisCommand.SlowDisk.LONGEST_DELAY_MS) {
      return Outcomes.fail(FailReason.BAD_ARGUMENT, Explanation.DISK_DELAY_RANGE);
    }
    if (slot.status != NodeStatus.RUNNING) {
      return Outcomes.unavailable(slot);
    }
    if (!faults.faultsOn(slot.node, FaultKind.SLOW_DISK).isEmpty()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, slot.node);
    }
    Delay delay = new Delay(this, slot, command.delayMs());
    ActiveFault fault =
        faults.register(FaultKind.SLOW_DISK, List.of(slot.node), id, command.durationMs(), delay);
    faults.markRunning(fault);
    delay.onNodeOpened(fault, slot, id);
    return Outcomes.ok();
  }

  /** A restart does not help, because the new process writes to the same disk. */
  private record Delay(DiskFaults owner, NodeHandle slowed, int delayMs)
      implements FaultLifecycle.Injection {
    @Override
    public void onNodeOpened(ActiveFault fault, NodeHandle slot, @Nullable CommandId cause) {
      NodeProcess life = slot.life;
      if (slot.equals(slowed) && life != null) {
        life.delayDiskWrites(delayMs)
            .thenAcceptAsync(
                ms ->
                    owner.faults.markVerified(
                        fault.id(), Explanation.DISK_WRITE_TOOK.of(slot.node, ms)),
                owner.context::run);
      }
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      NodeProcess life = slowed.life;
      if (life != null) {
        var _ = life.delayDiskWrites(0); // a frozen process answers only when it continues
      }
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<LinkCount> counted) {
      return null; // the node's first delayed write verifies it
    }
  }
}
