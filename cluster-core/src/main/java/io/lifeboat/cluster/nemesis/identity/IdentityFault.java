package io.lifeboat.cluster.nemesis.identity;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultDescription;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.SecurityPolicy;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A change of the address book, which holds the keys, certificates and clocks of all nodes. */
abstract class IdentityFault<C extends NemesisCommand.Inject> extends Fault<C> {
  static final long YEAR_SECONDS = 365L * 24 * 3_600;

  IdentityFault(FaultDescription.Builder description) {
    super(description.once().awaitsNode());
  }

  /** The cluster tries it whatever the node's state, and released scenarios may rely on that. */
  @Override
  public Optional<Outcome.Fail> refusal(C command, NodeRules rules) {
    return Optional.empty();
  }

  static CompletableFuture<Outcome> change(
      FaultContext context,
      SecurityPolicy.Change change,
      SecurityPolicy.Change undo,
      Phrase evidence) {
    SecurityPolicy security = context.parts.security();
    try {
      security.change(change);
    } catch (IOException e) {
      return Outcomes.notKnown(e);
    }
    context.begin((fault, cause) -> {
      try {
        security.change(undo);
        return CompletableFuture.completedFuture(null);
      } catch (IOException e) {
        return CompletableFuture.failedFuture(e);
      }
    });
    context.markVerified(evidence);
    return Outcomes.ok();
  }
}
