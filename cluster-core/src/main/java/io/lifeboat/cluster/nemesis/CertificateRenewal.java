package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Gives everyone a new certificate, which ends the faults of certificates and keys. */
public record CertificateRenewal(Nemesis.Parts parts) {
  public CompletableFuture<Outcome> renew(CommandId id) {
    if (!parts.hasTls()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.NEEDS_SECURITY);
    }
    try {
      ExternalCluster external = parts.external();
      Phrase done = external == null ? renewOwn(id) : renewEach(external, id);
      return CompletableFuture.completedFuture(new Outcome.Ok(done));
    } catch (IOException e) {
      return Outcomes.notKnown(e);
    }
  }

  private Phrase renewOwn(CommandId id) throws IOException {
    Phrase done = Explanation.CERTIFICATES_RENEWED.of(parts.security().renew());
    for (FaultKind kind : List.of(FaultKind.CERTIFICATE, FaultKind.KEY)) {
      parts
          .faults()
          .faultsOfKind(kind)
          .forEach(it -> parts.faults().markCompleted(it.id(), done, id));
    }
    return done;
  }

  private Phrase renewEach(ExternalCluster external, CommandId id) throws IOException {
    Phrase done = Explanation.CERTIFICATES_RENEWED.of(parts.cluster().members());
    for (NodeId node : parts.cluster().members()) {
      external.certificates().orElseThrow().renew(node);
      parts.faults().completeAll(node, done, id, FaultKind.CERTIFICATE);
    }
    return done;
  }
}
