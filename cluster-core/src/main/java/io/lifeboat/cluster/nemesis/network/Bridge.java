package io.lifeboat.cluster.nemesis.network;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Leaves two halves of the cluster connected only through one node. */
public final class Bridge extends Fault<NemesisCommand.BridgeNodes> {

  public Bridge() {
    super(
        describe(NemesisCommand.BridgeNodes.class, Targets.NODE, FaultKind.BRIDGE)
            .in(Family.LINKS)
            .effect(Effect.CUTS_LINKS)
            .harm(Harm.DISTURBS_LINKS)
            .diagnosedAs("partition")
            .notDrafted());
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.BridgeNodes command, NodeRules rules) {
    List<NodeId> nodes = List.copyOf(rules.state().presentNodes());
    return rules
        .requireKnown(command.bridge())
        .or(() ->
            NodeRules.refuseIf(
                LinkShapes.bridge(nodes, command.bridge()).isEmpty(),
                FailReason.BAD_ARGUMENT,
                Explanation.BRIDGE_NEEDS_THREE));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.BridgeNodes command) {
    return LinkInjection.cut(
        context,
        context.targets(),
        command.affectedLinks(ImmutableSet.copyOf(context.cluster.members())));
  }
}
