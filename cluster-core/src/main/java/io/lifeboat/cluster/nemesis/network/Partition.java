package io.lifeboat.cluster.nemesis.network;

import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Cuts every link between two groups. */
public final class Partition extends Fault<NemesisCommand.PartitionNodes> {

  public Partition() {
    super(
        describe(NemesisCommand.PartitionNodes.class, Targets.GROUPS, FaultKind.PARTITION)
            .in(Family.LINKS)
            .effect(Effect.CUTS_LINKS)
            .harm(Harm.DISTURBS_LINKS)
            .diagnosedAs("partition")
            .huntWeight(3));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.PartitionNodes command, NodeRules rules) {
    Set<NodeId> a = command.groupA();
    Set<NodeId> b = command.groupB();
    return NodeRules.refuseIf(
            a.isEmpty() || b.isEmpty() || a.stream().anyMatch(b::contains),
            FailReason.BAD_ARGUMENT,
            Explanation.TWO_GROUPS_NEEDED)
        .or(() -> rules.requireEndpoints(Stream.concat(a.stream(), b.stream())));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.PartitionNodes command) {
    Set<Link> links = LinkShapes.between(command.groupA(), command.groupB());
    return LinkInjection.cut(context, command.groupA().stream().sorted().toList(), links);
  }
}
