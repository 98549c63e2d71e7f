package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.MessageCounters.LinkCount;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The faults of the machine of an external engine's member. Runs on the conductor's thread. */
public record HostFaults(ClusterContext context, FaultLifecycle faults, ExternalCluster cluster) {
  public CompletableFuture<Outcome> starve(CommandId id, NemesisCommand.StarveHost command) {
    return new Slowdown(
            context,
            faults,
            context.nodeHandle(command.node()),
            command.pauseMs(),
            cluster::starve,
            Explanation.HOST_STARVED)
        .begin(FaultKind.STARVED_HOST, id, command.durationMs());
  }

  public CompletableFuture<Outcome> expireCertificate(
      CommandId id, NemesisCommand.CauseHazard command) {
    NodeId node = context.nodeHandle(command.node()).node();
    if (faults.isActive(node, FaultKind.CERTIFICATE)) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, node);
    }
    return change(
        certificates -> {
          certificates.expireIn(node, command.seconds());
          ActiveFault fault =
              faults.begin(
                  FaultKind.CERTIFICATE,
                  node,
                  id,
                  command.durationMs(),
                  new Expiry(faults, certificates, node));
          faults.markVerified(
              fault.id(), Explanation.CERTIFICATE_EXPIRES.of(node, command.seconds()));
          return Outcome.Ok.PLAIN;
        });
  }

  public CompletableFuture<Outcome> renewCertificates(CommandId id) {
    return change(
        certificates -> {
          Phrase done = Explanation.CERTIFICATES_RENEWED.of(context.members());
          for (NodeId node : context.members()) {
            certificates.renew(node);
            faults.completeAll(node, done, id, FaultKind.CERTIFICATE);
          }
          return new Outcome.Ok(done);
        });
  }

  private interface Change {
    Outcome apply(ExternalCluster.Certificates certificates) throws IOException;
  }

  private CompletableFuture<Outcome> change(Change change) {
    Optional<ExternalCluster.Certificates> certificates = cluster.certificates();
    if (certificates.isEmpty()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.NEEDS_SECURITY);
    }
    try {
      return CompletableFuture.completedFuture(change.apply(certificates.get()));
    } catch (IOException e) {
      return CompletableFuture.completedFuture(new Outcome.Info(Outcomes.reasonOf(e)));
    }
  }

  /** It also ends when a user has installed a certificate that works. */
  private record Expiry(
      FaultLifecycle faults, ExternalCluster.Certificates certificates, NodeId node)
      implements FaultLifecycle.Injection {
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
