package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.FaultLifecycle.Injection;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.util.concurrent.CompletableFuture;

/** Changes a value in the store of an external engine's member. Runs on the conductor's thread. */
public record StoreFaults(ClusterContext context, FaultLifecycle faults, ExternalCluster cluster) {
  public CompletableFuture<Outcome> corrupt(CommandId id, NodeHandle node) {
    if (node.isBusy()) {
      return Outcomes.unavailable(node);
    }
    ActiveFault fault = faults.begin(FaultKind.FILES, node.node(), id, 0, Injection.IRREVERSIBLE);
    return cluster
        .corruptStore(node.node())
        .handleAsync(
            (change, error) -> StateFaults.complete(faults, id, node, fault, change, error),
            context::run);
  }
}
