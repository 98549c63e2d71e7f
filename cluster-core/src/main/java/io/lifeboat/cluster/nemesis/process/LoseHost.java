package io.lifeboat.cluster.nemesis.process;

import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.node.NodeHandle;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Kills every node on a node's host. */
public final class LoseHost extends Fault<NemesisCommand.LoseHost> {

  public LoseHost() {
    super(
        describe(NemesisCommand.LoseHost.class, Targets.NODE, FaultKind.KILL)
            .effect(Effect.STOPS_HOST)
            .needs(FaultCapability.HOSTS)
            .diagnosedAs("node-killed")
            .notDrafted());
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.LoseHost command) {
    Hosting hosting = context.cluster.config.hosting();
    List<Outcome> outcomes =
        context.cluster.nodeHandles().stream()
            .map(NodeHandle::node)
            .filter(node -> hosting.of(node).equals(hosting.of(command.node())))
            .map(node -> context.inject(new NemesisCommand.KillNode(node, command.durationMs())))
            .map(CompletableFuture::resultNow)
            .toList();
    return CompletableFuture.completedFuture(
        outcomes.stream()
            .filter(Outcome.Ok.class::isInstance)
            .findFirst()
            .orElse(outcomes.getFirst()));
  }
}
