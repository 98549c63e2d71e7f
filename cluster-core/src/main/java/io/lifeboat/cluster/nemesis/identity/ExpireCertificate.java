package io.lifeboat.cluster.nemesis.identity;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Description.Effect;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.fault.FaultDescription.Harm;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.ActiveFault;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.nemesis.FaultLifecycle;
import io.lifeboat.cluster.nemesis.Injection;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Lets a node's certificate expire soon. */
public final class ExpireCertificate extends IdentityFault<NemesisCommand.ExpireCertificate> {

  public ExpireCertificate() {
    super(
        describe(NemesisCommand.ExpireCertificate.class, Targets.NODE, FaultKind.CERTIFICATE)
            .takes(
                Parameter.whole(
                    "seconds", 0, YEAR_SECONDS, NemesisCommand.ExpireCertificate.USUAL_SECONDS))
            .when(Precondition.TLS, Precondition.RUNNING)
            .effect(Effect.ENDS_TRUST)
            .harm(Harm.DISTURBS_SERVICE)
            .diagnosedAs("certificate-expiry")
            .notDrafted());
  }

  @Override
  public CompletableFuture<Outcome> inject(
      FaultContext context, NemesisCommand.ExpireCertificate command) {
    NodeId node = command.node();
    long seconds = command.seconds();
    Phrase evidence = Explanation.CERTIFICATE_EXPIRES.of(node, seconds);
    if (context.parts.external() == null) {
      return change(
          context, book -> book.expireIn(node, seconds), book -> book.restore(node), evidence);
    }
    ExternalCluster.Certificates files = context.external().certificates().orElseThrow();
    try {
      files.expireIn(node, seconds);
    } catch (IOException e) {
      return Outcomes.notKnown(e);
    }
    context.begin(new Expiry(context.faults, files, node));
    context.markVerified(evidence);
    return Outcomes.ok();
  }

  /** It also ends when a user has installed a certificate that works. */
  private record Expiry(
      FaultLifecycle faults, ExternalCluster.Certificates certificates, NodeId node)
      implements Injection {
    @Override
    public void onTraffic(ActiveFault fault, List<LinkCount> counted) {
      if (certificates.isReplaced(node)) {
        faults.markCompleted(fault.id(), Explanation.CERTIFICATE_REPLACED.of(node), null);
      }
    }

    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      try {
        certificates.renew(node);
        return CompletableFuture.completedFuture(null);
      } catch (IOException e) {
        return CompletableFuture.failedFuture(e);
      }
    }
  }
}
