package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Slows the machine of a node. A restart does not help, because the new process runs there too.
 *
 * @param delay sets the delay of a process, and reports how long the first one took; 0 ends it
 * @param evidence takes the node and that time
 */
record Slowdown(
    ClusterContext context,
    FaultLifecycle faults,
    NodeHandle slowed,
    int delayMs,
    BiFunction<NodeProcess, Integer, CompletableFuture<Long>> delay,
    Explanation evidence)
    implements FaultLifecycle.Injection {
  CompletableFuture<Outcome> begin(FaultKind kind, CommandId id, long durationMs) {
    if (faults.isActive(slowed.node(), kind)) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, slowed.node());
    }
    onNodeOpened(faults.begin(kind, slowed.node(), id, durationMs, this), slowed, id);
    return Outcomes.ok();
  }

  @Override
  public void onNodeOpened(ActiveFault fault, NodeHandle handle, @Nullable CommandId cause) {
    NodeProcess process = handle.process();
    if (handle.equals(slowed) && process != null) {
      delay
          .apply(process, delayMs)
          .thenAcceptAsync(
              ms -> faults.markVerified(fault.id(), evidence.of(handle.node(), ms)), context::run);
    }
  }

  @Override
  public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
    NodeProcess process = slowed.process();
    if (process != null) {
      var _ = delay.apply(process, 0); // a frozen process answers only when it continues
    }
    return CompletableFuture.completedFuture(null);
  }
}
