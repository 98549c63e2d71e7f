package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientAnswer.Cause;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.degradation.control.ReplicatedSettings;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.worker.WorkReports;
import io.lifeboat.cluster.workload.OutsideWrites;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Admits the requests of outside clients, and words the answers. A request that no cluster would
 * serve never reaches the gateway, so that it does not count against the service. Thread-safe.
 */
record OutsideClients(
    ClientRequests requests, OutsideWrites writes, WorkReports reports, AccessRole role)
    implements ClientPort {
  @Override
  public KeyLimits limits() {
    return requests.limits();
  }

  @Override
  public CompletionStage<ClientAnswer> send(ClientRequest request) {
    return switch (request) {
      case ClientRequest.Get get -> send(request, new Operation.Get(get.key()));
      case ClientRequest.Put put -> send(request, new Operation.Put(put.key(), put.value()));
      case ClientRequest.PutIfAbsent put ->
          send(request, new Operation.CompareAndSet(put.key(), null, put.value()));
      case ClientRequest.Delete delete -> send(request, new Operation.Delete(delete.key()));
      case ClientRequest.Work work -> CompletableFuture.completedStage(report(work));
    };
  }

  private ClientAnswer report(ClientRequest.Work work) {
    if (role == AccessRole.VIEWER) {
      return new ClientAnswer.Refused(Cause.FORBIDDEN, Explanation.NEEDS_OPERATOR.of());
    }
    return requests.isPaused()
        ? new ClientAnswer.Refused(Cause.UNAVAILABLE, Explanation.CLOCK_PAUSED.of())
        : reports.report(work.worker(), work.token());
  }

  private CompletionStage<ClientAnswer> send(ClientRequest request, Operation operation) {
    ClientAnswer refusal = refusal(operation);
    if (refusal != null) {
      return CompletableFuture.completedStage(refusal);
    }
    if (requests.isPaused()) {
      return ClientPort.unavailable(Explanation.CLOCK_PAUSED.of()).send(request);
    }
    if (operation.isWrite() && !writes.tryBegin()) {
      requests.gateway().recordNotSent(request.priority(), RequestKind.WRITE, 0);
      return ClientPort.unavailable(Explanation.WRITES_PAUSED.of()).send(request);
    }
    return requests
        .submitFromOutside(operation, request.priority())
        .handle((result, error) -> {
          if (operation.isWrite()) {
            writes.end();
          }
          if (error != null) {
            return new ClientAnswer.NotKnown(Outcomes.reasonOf(error));
          }
          return operation.hasFailedComparison(result)
              ? new ClientAnswer.Refused(Cause.KEY_HAS_VALUE, Explanation.KEY_HAS_VALUE.of())
              : toAnswer(result);
        })
        .minimalCompletionStage();
  }

  private @Nullable ClientAnswer refusal(Operation operation) {
    String key = operation.key();
    if (key.startsWith(ReplicatedSettings.PREFIX)) {
      return new ClientAnswer.Refused(
          Cause.FORBIDDEN, Explanation.RESERVED_KEYS.of(ReplicatedSettings.PREFIX));
    }
    if (operation.isWrite() && role == AccessRole.VIEWER) {
      return new ClientAnswer.Refused(Cause.FORBIDDEN, Explanation.NEEDS_OPERATOR.of());
    }
    boolean deletesOldLoad =
        operation instanceof Operation.Delete && OldLoadKeys.isOld(key, requests.loadPrefix());
    if (operation.isWrite() && Fact.KeysDeleted.isLoadKey(key) && !deletesOldLoad) {
      return new ClientAnswer.Refused(Cause.FORBIDDEN, Explanation.KEY_OF_LOAD.of());
    }
    Phrase why = limits().refusal(key, operation.putValue()).orElse(null);
    if (why == null) {
      return null;
    }
    boolean isInvalid = key.isEmpty() || why.is(Explanation.NOT_UNICODE);
    return new ClientAnswer.Refused(isInvalid ? Cause.FORBIDDEN : Cause.TOO_LARGE, why);
  }

  private static ClientAnswer toAnswer(OperationResult result) {
    return switch (result) {
      case OperationResult.Ok ok -> served(ok.entry(), ok.leader(), false);
      case OperationResult.Stale stale -> served(stale.entry(), stale.node(), true);
      case OperationResult.Fail fail ->
          new ClientAnswer.Refused(causeOf(fail), Outcomes.of(fail).explanation());
      case OperationResult.NotKnown unknown -> new ClientAnswer.NotKnown(unknown.why());
    };
  }

  private static Cause causeOf(OperationResult.Fail fail) {
    if (fail.reason() == OperationResult.Reason.OVER_QUOTA
        || (fail.answer() != null && fail.answer().is(Explanation.ETCD_NO_SPACE))) {
      return Cause.STORE_FULL;
    }
    return fail.reason() == OperationResult.Reason.TOO_LARGE ? Cause.TOO_LARGE : Cause.UNAVAILABLE;
  }

  private static ClientAnswer served(@Nullable Versioned entry, NodeId node, boolean isStale) {
    return entry == null
        ? new ClientAnswer.Served(null, 0, node, isStale)
        : new ClientAnswer.Served(entry.value(), entry.version(), node, isStale);
  }
}
