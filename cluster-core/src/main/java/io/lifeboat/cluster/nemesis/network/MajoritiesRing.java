package io.lifeboat.cluster.nemesis.network;

import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lets every node reach a different majority. */
public final class MajoritiesRing extends Fault<NemesisCommand.MajoritiesRing> {

  public MajoritiesRing() {
    super(
        describe(NemesisCommand.MajoritiesRing.class, Targets.CLUSTER, FaultKind.MAJORITIES_RING)
            .in(Family.LINKS)
            .effect(Effect.CUTS_LINKS)
            .harm(Harm.DISTURBS_LINKS)
            .diagnosedAs("partition")
            .notDrafted());
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.MajoritiesRing command, NodeRules rules) {
    return rules.requireNodes(LinkShapes.LEAST_FOR_RING, Explanation.RING_NEEDS_FOUR);
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.MajoritiesRing command) {
    return LinkInjection.cut(
        context, context.targets(), LinkShapes.majoritiesRing(context.targets()));
  }
}
