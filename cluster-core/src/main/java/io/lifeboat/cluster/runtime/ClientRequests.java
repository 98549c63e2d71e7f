package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.degradation.control.ReplicatedSettings;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.gateway.Gateway;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.workload.OperationRecorder;
import io.lifeboat.cluster.workload.WriteLedger;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Client requests outside the load: those of an operator or an audit. */
record ClientRequests(
    ClusterContext context,
    Gateway gateway,
    EngineClient sessions,
    OperationRecorder operations,
    WriteLedger writes,
    ValueSampler values) {

  CompletableFuture<Outcome> read(CommandId id, String key, @Nullable RequestPriority priority) {
    return submitAsOperator(id, new Operation.Get(key), priority).thenApply(Outcomes::of);
  }

  /** Reads from one replica, which may be behind. */
  CompletableFuture<Outcome> readLocally(NodeId node, String key) {
    values.onUsedByHand(key);
    return sessions
        .localRead(
            context.nodeHandle(node).node(),
            new Operation.Get(key),
            ClusterNetwork.CLIENT_TIMEOUT_MS)
        .thenApply(Outcomes::of);
  }

  CompletableFuture<Outcome> write(
      CommandId id, String key, String value, @Nullable RequestPriority priority) {
    if (key.startsWith(ReplicatedSettings.PREFIX)) {
      return Outcomes.fail(
          FailReason.BAD_ARGUMENT, Explanation.RESERVED_KEYS, ReplicatedSettings.PREFIX);
    }
    return submitAsOperator(id, new Operation.Put(key, value), priority)
        .thenApply(
            result -> {
              // With a kept data directory the key may have been written in an earlier run, which
              // the audit does not cover.
              if (context.config.dataDirectory() == null) {
                writes.recordWrite(key, value, result);
              } else {
                writes.recordUnauditedWrite(key, value, result);
              }
              return Outcomes.of(result);
            });
  }

  private CompletableFuture<OperationResult> submitAsOperator(
      CommandId id, Operation operation, @Nullable RequestPriority priority) {
    values.onUsedByHand(operation.key());
    long began = context.facts.nowMicros();
    return submitTracked(operation, Objects.requireNonNullElse(priority, RequestPriority.NORMAL))
        .whenComplete(
            (result, error) -> {
              if (result instanceof OperationResult.Ok ok) {
                context.publish(
                    new Fact.RequestAnswered(id, ok.leader(), context.facts.nowMicros() - began),
                    id);
              }
            });
  }

  private CompletableFuture<OperationResult> submitTracked(
      Operation operation, RequestPriority priority) {
    // Replicated settings are not written by clients.
    return operation.key().startsWith(ReplicatedSettings.PREFIX)
        ? gateway.submit(operation, priority)
        : operations.track("operator", operation, () -> gateway.submit(operation, priority));
  }

  CompletableFuture<OperationResult> submitFromOutside(
      Operation operation, RequestPriority priority) {
    return operations.track("outside", operation, () -> gateway.submit(operation, priority));
  }

  CompletableFuture<OperationResult> auditRead(Operation read, long timeoutMs) {
    return operations.track("audit", read, () -> sessions.submit(read, timeoutMs));
  }
}
