package io.lifeboat.cluster.nemesis.identity;

import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fault.FaultCapability;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.Fault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.SecurityPolicy;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** Lets a program with an unknown key connect to a node. */
public final class Stranger extends Fault<NemesisCommand.Stranger> {

  public Stranger() {
    super(
        describe(NemesisCommand.Stranger.class, Targets.NODE, FaultKind.STRANGER)
            .when(Precondition.RUNNING)
            .needs(FaultCapability.PEER_KEYS)
            .once()
            .awaitsNode()
            .harm(Harm.NONE));
  }

  @Override
  public CompletableFuture<Outcome> inject(FaultContext context, NemesisCommand.Stranger command) {
    NodeId node = command.node();
    SecurityPolicy security = context.parts.security();
    CompletableFuture<Boolean> answer;
    try {
      answer =
          TcpEndpoints.probeAsStranger(
              context.cluster.network,
              node,
              security.isEnabled() ? security.strangerCredentials() : null);
    } catch (IOException e) {
      return Outcomes.notKnown(e);
    }
    context.beginOnce();
    return answer.handleAsync(
        (letIn, error) -> {
          if (error != null) {
            context.markFailed(Explanation.DOES_NOT_ANSWER.of(node));
            return new Outcome.Info(Explanation.DOES_NOT_ANSWER.of(node));
          }
          return context.markDone(
              (letIn ? Explanation.STRANGER_LET_IN : Explanation.STRANGER_REFUSED).of(node));
        },
        context::run);
  }
}
