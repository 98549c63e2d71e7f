package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.node.NodeHandle;
import java.util.concurrent.CompletableFuture;

/** Reverts a fault by restarting the node, because only a new process is free of it. */
public record Restart(FaultContext context, NodeProcess process) implements Injection {
  @Override
  public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
    NodeHandle handle = context.handle();
    if (process.equals(handle.process())) {
      context.parts.processes().terminate(handle, NodeStatus.KILLED);
      context.cluster.publish(new Fact.NodeKilled(handle.node(), null), cause);
    }
    return handle.status() == NodeStatus.KILLED
        ? context.parts.processes().start(handle, cause)
        : handle.started();
  }
}
