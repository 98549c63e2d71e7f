package io.lifeboat.cluster.nemesis.network;

import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.network.LinkFaultRule;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Cuts, delays, loses, duplicates, reorders or slows messages. */
public final class DisturbLinks extends Fault<NemesisCommand.DisturbLinks> {

  public DisturbLinks() {
    super(
        describe(NemesisCommand.DisturbLinks.class, Targets.LINKS, FaultKind.LINKS)
            .in(Family.LINKS)
            .takes(
                Parameter.whole("delayMs", 0, LinkEffect.MAX_DELAY_MS, 50).ifOmitted(0),
                Parameter.whole("jitterMs", 0, LinkEffect.MAX_DELAY_MS, 20).ifOmitted(0),
                Parameter.decimal("lossPercent", 0, 100, 5).ifOmitted(0),
                Parameter.decimal("duplicatePercent", 0, 100, 0),
                Parameter.decimal("reorderPercent", 0, 100, 0),
                Parameter.whole("reorderMs", 1, LinkEffect.MAX_DELAY_MS, 100).ifOmitted(50),
                Parameter.whole("bytesPerSecond", 0, Integer.MAX_VALUE, 0))
            .effect(Effect.CUTS_LINKS)
            .harm(Harm.DISTURBS_LINKS)
            .huntWeight(2));
  }

  @Override
  public Optional<Outcome.Fail> refusal(NemesisCommand.DisturbLinks command, NodeRules rules) {
    return rules.requireLinks(command.links());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.DisturbLinks command) {
    return new LinkInjection(context)
        .begin(
            LinkInjection.endsOf(command.links()),
            id -> new LinkFaultRule(id, command.links(), command.kinds(), command.effect(), false));
  }

  @Override
  public String diagnosis(NemesisCommand.DisturbLinks command) {
    if (command.effect().cut()) {
      return "link-cut";
    }
    return command.effect().lossPercent() > 0 ? "link-lossy" : "link-slow";
  }
}
