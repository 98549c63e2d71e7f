package io.lifeboat.cluster.nemesis.identity;

import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.nemesis.FaultContext;
import java.util.concurrent.CompletableFuture;

/** Gives a node a key that is not in the address book. */
public final class ReplaceKey extends IdentityFault<NemesisCommand.ReplaceKey> {

  public ReplaceKey() {
    super(
        describe(NemesisCommand.ReplaceKey.class, Targets.NODE, FaultKind.KEY)
            .when(Precondition.TLS, Precondition.RUNNING)
            .effect(Effect.ISOLATES_NODE)
            .needs(FaultCapability.PEER_KEYS)
            .diagnosedAs("key-replaced")
            .notDrafted());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.ReplaceKey command) {
    return change(
        context,
        book -> book.replaceKey(command.node()),
        book -> book.restore(command.node()),
        Explanation.KEY_REPLACED.of(command.node()));
  }
}
