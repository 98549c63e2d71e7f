package io.lifeboat.cluster.nemesis.network;

import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.network.LinkFaultRule;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Holds messages until they are released. */
public final class HoldMessages extends Fault<NemesisCommand.HoldMessages> {

  public HoldMessages() {
    super(
        describe(NemesisCommand.HoldMessages.class, Targets.LINKS, FaultKind.HOLD)
            .in(Family.LINKS)
            .effect(Effect.CUTS_LINKS)
            .harm(Harm.DISTURBS_LINKS)
            .diagnosedAs("link-cut")
            .notDrafted()
            .huntWeight(3));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.HoldMessages command, NodeRules rules) {
    return rules.requireLinks(command.links());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.HoldMessages command) {
    return new LinkInjection(context)
        .begin(
            LinkInjection.endsOf(command.links()),
            id -> new LinkFaultRule(id, command.links(), command.kinds(), LinkEffect.NONE, true));
  }
}
