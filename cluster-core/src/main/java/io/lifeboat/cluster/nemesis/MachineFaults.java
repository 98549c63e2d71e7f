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
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.ExternalNodeProcess;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Kills a node's host, exhausts its memory or fills its disk. Runs on the conductor's thread. */
public record MachineFaults(
    ClusterContext context, FaultLifecycle faults, ProcessControl processes, ProcessFaults kills) {
  public CompletableFuture<Outcome> loseHost(CommandId id, NodeHandle handle, long durationMs) {
    Hosting hosting = context.config.hosting();
    List<Outcome> outcomes =
        context.nodeHandles().stream()
            .filter(other -> hosting.of(other.node()).equals(hosting.of(handle.node())))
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
      CommandId id, NodeHandle handle, FaultKind kind, long durationMs) {
    ExternalNodeProcess process = (ExternalNodeProcess) handle.requireProcess();
    if (faults.isActive(handle.node(), kind)) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, handle.node());
    }
    ActiveFault fault =
        faults.begin(kind, handle.node(), id, durationMs, new Restart(this, handle, process));
    if (kind == FaultKind.MEMORY) {
      process.leakMemory();
      process
          .onExit()
          .thenAcceptAsync(
              reason -> {
                if (reason.is(Explanation.EXIT_OUT_OF_MEMORY)) {
                  faults.markVerified(fault.id(), reason);
                }
              },
              context::run);
      return CompletableFuture.completedFuture(
          new Outcome.Ok(Explanation.MEMORY_LEAKING.of(handle.node())));
    }
    return process
        .failFileWrites()
        .handleAsync(
            (limited, error) -> {
              if (error == null) {
                faults.markVerified(fault.id(), Explanation.DISK_LIMITED.of(handle.node()));
                reportDisk(handle.node(), process, id);
              } else {
                faults.markFailed(fault.id(), Outcomes.reasonOf(error), id);
              }
              return Outcomes.ofError(error);
            },
            context::run);
  }

  private void reportDisk(NodeId node, ExternalNodeProcess process, CommandId id) {
    long segment = context.config.segmentKb() * 1_024L;
    String limit = "RLIMIT_FSIZE";
    context.publish(new Fact.DiskSpace(node, limit, 0, segment), id);
    process
        .onExit()
        .thenRun(() -> context.publish(new Fact.DiskSpace(node, limit, segment, segment), null));
  }

  /** Reverts a fault by restarting the node, because only a new process is free of it. */
  private record Restart(MachineFaults owner, NodeHandle handle, ExternalNodeProcess process)
      implements FaultLifecycle.Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      if (process.equals(handle.process())) {
        owner.processes.terminate(handle, NodeStatus.KILLED);
        owner.context.publish(new Fact.NodeKilled(handle.node()), cause);
      }
      return handle.status() == NodeStatus.KILLED
          ? owner.processes.start(handle, cause)
          : handle.started();
    }
  }
}
