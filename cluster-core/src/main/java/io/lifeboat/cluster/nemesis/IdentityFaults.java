package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.Hazard;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.FaultLifecycle.Injection;
import io.lifeboat.cluster.network.TcpEndpoints;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.node.SecurityPolicy;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Injects certificate, key and clock faults, and ends those that a renewal fixes. Runs on the
 * conductor's thread.
 */
public record IdentityFaults(
    ClusterContext context, FaultLifecycle faults, SecurityPolicy security) {
  public CompletableFuture<Outcome> inject(CommandId id, NemesisCommand.CauseHazard command) {
    NodeId node = context.nodeHandle(command.node()).node();
    Hazard hazard = command.hazard();
    long seconds = command.seconds();
    if (hazard.needsSecurity() && !security.isEnabled()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.NEEDS_SECURITY);
    }
    if (faults.isActive(node, hazard.fault())) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.FAULT_ALREADY_ACTIVE, node);
    }
    try {
      return switch (hazard) {
        case SKEW_CLOCK ->
            injectRevertible(
                id,
                command,
                book -> book.setClockOffset(node, seconds),
                book -> book.setClockOffset(node, 0),
                Explanation.CLOCK_AHEAD.of(node, seconds));
        case EXPIRE_CERTIFICATE ->
            injectRevertible(
                id,
                command,
                book -> book.expireIn(node, seconds),
                book -> book.restore(node),
                Explanation.CERTIFICATE_EXPIRES.of(node, seconds));
        case REPLACE_KEY ->
            injectRevertible(
                id,
                command,
                book -> book.replaceKey(node),
                book -> book.restore(node),
                Explanation.KEY_REPLACED.of(node));
        case STRANGER -> connectAsStranger(id, node);
        case LOSE_HOST, EXHAUST_MEMORY, FILL_DISK, REFUSE_CONNECTIONS, SMALL_QUOTA, CORRUPT_STORE ->
            throw new IllegalArgumentException(hazard + " does not concern an identity");
      };
    } catch (IOException e) {
      return toFailureOutcome(e);
    }
  }

  private static CompletableFuture<Outcome> toFailureOutcome(IOException e) {
    return CompletableFuture.completedFuture(new Outcome.Info(Outcomes.reasonOf(e)));
  }

  private CompletableFuture<Outcome> injectRevertible(
      CommandId id,
      NemesisCommand.CauseHazard command,
      SecurityPolicy.Change change,
      SecurityPolicy.Change undo,
      Phrase evidence)
      throws IOException {
    security.change(change);
    ActiveFault fault =
        faults.begin(
            command.hazard().fault(),
            command.node(),
            id,
            command.durationMs(),
            new RevertibleInjection(security, undo));
    faults.markVerified(fault.id(), evidence);
    return Outcomes.ok();
  }

  private CompletableFuture<Outcome> connectAsStranger(CommandId id, NodeId node)
      throws IOException {
    CompletableFuture<Boolean> answer =
        TcpEndpoints.probeAsStranger(
            context.network, node, security.isEnabled() ? security.strangerCredentials() : null);
    ActiveFault fault = faults.begin(FaultKind.STRANGER, node, id, 0, Injection.IRREVERSIBLE);
    return answer.handleAsync(
        (letIn, error) -> {
          if (error != null) {
            faults.markFailed(fault.id(), Explanation.DOES_NOT_ANSWER.of(node), id);
            return new Outcome.Info(Explanation.DOES_NOT_ANSWER.of(node));
          }
          Phrase result =
              (letIn ? Explanation.STRANGER_LET_IN : Explanation.STRANGER_REFUSED).of(node);
          return faults.markDone(fault, result);
        },
        context::run);
  }

  public CompletableFuture<Outcome> renew(CommandId id) {
    if (!security.isEnabled()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.NEEDS_SECURITY);
    }
    try {
      Phrase done = Explanation.CERTIFICATES_RENEWED.of(security.renew());
      Stream.of(FaultKind.CERTIFICATE, FaultKind.KEY)
          .forEach(
              kind ->
                  faults
                      .faultsOfKind(kind)
                      .forEach(fault -> faults.markCompleted(fault.id(), done, id)));
      return CompletableFuture.completedFuture(new Outcome.Ok(done));
    } catch (IOException e) {
      return toFailureOutcome(e);
    }
  }

  private record RevertibleInjection(SecurityPolicy security, SecurityPolicy.Change undo)
      implements FaultLifecycle.Injection {
    @Override
    public CompletableFuture<?> revert(ActiveFault fault, CommandId cause) {
      try {
        security.change(undo);
        return CompletableFuture.completedFuture(null);
      } catch (IOException e) {
        return CompletableFuture.failedFuture(e);
      }
    }
  }
}
