package io.lifeboat.cluster.nemesis.election;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.node.Outcomes;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A fault that tells a node to change its role, and ends as soon as the node has done so. */
final class RoleChange {
  private RoleChange() {}

  static CompletableFuture<Outcome> inject(
      FaultContext context,
      Function<NodeProcess, CompletableFuture<Void>> change,
      Explanation evidence) {
    NodeProcess process = context.handle().requireProcess();
    context.beginOnce();
    return change
        .apply(process)
        .handleAsync(
            (done, error) -> {
              if (error == null) {
                context.markDone(evidence.of(context.node()));
              } else {
                context.markFailed(error);
              }
              return Outcomes.ofError(error);
            },
            context::run);
  }
}
