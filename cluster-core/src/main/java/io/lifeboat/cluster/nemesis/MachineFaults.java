package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.network.MessageCounters;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.ExternalNodeProcess;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Kills a node's host, exhausts its memory or fills its disk. Runs on the conductor's thread. */
public record MachineFaults(
    ClusterContext context, FaultLifecycle faults, ProcessControl processes, ProcessFaults kills) {
  public CompletableFuture<Outcome> loseHost(CommandId id, NodeHandle slot, long durationMs) {
    Hosting hosting = context.config.hosting();
    List<Outcome> outcomes =
        context.nodeHandles().stream()
            .filter(other -> hosting.of(other.node).equals(hosting.of(slot.node)))
            .map(other -> kills.kill(id, other, durationMs).join())
            .toList();
    return CompletableFuture.completedFuture(
        outcomes.stream()
            .filter(Outcome.Ok.class::isInstance)
            .findFirst()
            .orElse(outcomes.getFirst()));
  }

  /** Exhausts the memory or fills the disk. */
  public CompletableFuture<Outcome> exhaustResource(
      CommandId id, NodeHandle slot, FaultKind kind, long durationMs) {
    if (!(slot.life instanceof ExternalNodeProcess life) || slot.status != NodeStatus.RUNNING) {
      return Outcomes.unavailable(slot);
    }
    if (!faults.faultsOn(slot.node, kind).isEmpty()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, slot.node);
    }
    ActiveFault fault =
        faults.register(kind, List.of(slot.node), id, durationMs, new Restart(this, slot, life));
    faults.markRunning(fault);
    if (kind == FaultKind.MEMORY) {
      life.leakMemory();
      life.onExit()
          .thenAcceptAsync(
              reason -> {
                if (reason.is(Explanation.EXIT_OUT_OF_MEMORY)) {
                  faults.markVerified(fault.id(), reason);
                }
              },
              context::run);
      return CompletableFuture.completedFuture(
          new Outcome.Ok(Explanation.MEMORY_LEAKING.of(slot.node)));
    }
    return life.failFileWrites()
        .handleAsync(
            (limited, error) -> {
              if (error == null) {
                faults.markVerified(fault.id(), Explanation.DISK_LIMITED.of(slot.node));
                reportDisk(slot.node, life, id);
              } else {
                faults.markFailed(fault.id(), Outcomes.reasonOf(error), id);
              }
              return Outcomes.ofError(error);
            },
            context::run);
  }

  private void reportDisk(NodeId node, ExternalNodeProcess life, CommandId id) {
    long segment = context.config.segmentKb() * 1_024L;
    String limit = "RLIMIT_FSIZE";
    context.publish(new Fact.DiskSpace(node, limit, 0, segment), id);
    life.onExit()
        .thenRun(() -> context.publish(new Fact.DiskSpace(node, limit, segment, segment), null));
  }

  /** Reverts a fault by restarting the node, because only a new process is free of it. */
  private record Restart(MachineFaults owner, NodeHandle slot, ExternalNodeProcess life)
      implements FaultLifecycle.Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      if (life.equals(slot.life)) {
        owner.processes.terminate(slot, NodeStatus.KILLED);
        owner.context.publish(new Fact.NodeKilled(slot.node), cause);
      }
      return slot.status == NodeStatus.KILLED ? owner.processes.start(slot, cause) : slot.started;
    }

    @Override
    public @Nullable Phrase evidence(ActiveFault fault, List<MessageCounters.LinkCount> counted) {
      return null; // the process verifies it
    }
  }
}
