package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientAnswer.Cause;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.degradation.control.ReplicatedSettings;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.keyvalue.Versioned;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.text.Phrase;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Admits the requests of outside clients, and words the answers. Thread-safe. */
record OutsideClients(ClientRequests requests, AccessRole role) implements ClientPort {
  @Override
  public CompletionStage<ClientAnswer> send(ClientRequest request) {
    Operation operation =
        switch (request) {
          case ClientRequest.Get get -> new Operation.Get(get.key());
          case ClientRequest.Put put -> new Operation.Put(put.key(), put.value());
          case ClientRequest.Delete delete -> new Operation.Delete(delete.key());
        };
    Phrase forbidden = whyForbidden(operation);
    return forbidden != null
        ? CompletableFuture.completedStage(new ClientAnswer.Refused(Cause.FORBIDDEN, forbidden))
        : requests
            .submitFromOutside(operation, request.priority())
            .thenApply(OutsideClients::toAnswer)
            .exceptionally(error -> new ClientAnswer.NotKnown(Outcomes.reasonOf(error)));
  }

  private @Nullable Phrase whyForbidden(Operation operation) {
    if (operation.key().startsWith(ReplicatedSettings.PREFIX)) {
      return Explanation.RESERVED_KEYS.of(ReplicatedSettings.PREFIX);
    }
    return operation.isWrite() && role == AccessRole.VIEWER
        ? Explanation.NEEDS_OPERATOR.of()
        : null;
  }

  private static ClientAnswer toAnswer(OperationResult result) {
    return switch (result) {
      case OperationResult.Ok ok -> served(ok.entry(), ok.leader(), false);
      case OperationResult.Stale stale -> served(stale.entry(), stale.node(), true);
      case OperationResult.Fail fail ->
          new ClientAnswer.Refused(
              fail.reason() == OperationResult.Reason.TOO_LARGE
                  ? Cause.TOO_LARGE
                  : Cause.UNAVAILABLE,
              Outcomes.of(fail).explanation());
      case OperationResult.NotKnown unknown -> new ClientAnswer.NotKnown(unknown.why());
    };
  }

  private static ClientAnswer served(@Nullable Versioned entry, NodeId node, boolean isStale) {
    return entry == null
        ? new ClientAnswer.Served(null, 0, node, isStale)
        : new ClientAnswer.Served(entry.value(), entry.version(), node, isStale);
  }
}
