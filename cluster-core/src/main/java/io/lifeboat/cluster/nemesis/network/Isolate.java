package io.lifeboat.cluster.nemesis.network;

import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Family;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import java.util.concurrent.CompletableFuture;

/** Cuts every link of a node, including the client's. */
public final class Isolate extends Fault<NemesisCommand.IsolateNode> {

  public Isolate() {
    super(
        describe(NemesisCommand.IsolateNode.class, Targets.NODES, FaultKind.ISOLATE)
            .in(Family.LINKS)
            .when(Precondition.EXISTS)
            .effect(Effect.ISOLATES_NODE)
            .once(Explanation.ALREADY_ISOLATED)
            .harm(Harm.DISTURBS_LINKS)
            .undoneBy(CommandKind.REJOIN)
            .diagnosedAs("node-isolated")
            .huntWeight(2));
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.IsolateNode command) {
    return LinkInjection.around(context, command.node(), LinkEffect.CUT);
  }
}
