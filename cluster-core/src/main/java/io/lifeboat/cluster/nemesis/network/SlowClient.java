package io.lifeboat.cluster.nemesis.network;

import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import java.util.concurrent.CompletableFuture;

/** Delays all messages to and from the client. */
public final class SlowClient extends Fault<NemesisCommand.SlowClient> {

  public SlowClient() {
    super(
        describe(NemesisCommand.SlowClient.class, Targets.CLUSTER, FaultKind.SLOW_CLIENT)
            .in(Family.LOAD)
            .takes(
                Parameter.whole("delayMs", 0, LinkEffect.MAX_DELAY_MS, 200).required(),
                Parameter.whole("jitterMs", 0, LinkEffect.MAX_DELAY_MS, 50).ifOmitted(0))
            .diagnosedAs("slow-client"));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.SlowClient command) {
    return LinkInjection.around(context, NodeId.CLIENT, command.effect());
  }
}
