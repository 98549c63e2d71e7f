package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.degradation.control.ReplicatedSettings;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.detection.replicas.WrongReplicas;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.stepping.ClockCommands;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.workload.OperationRecorder;
import io.lifeboat.cluster.workload.WriteLedger;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Client requests outside the load: those of an operator, an outside client or an audit. */
record ClientRequests(
    ClusterContext context,
    Gateway gateway,
    EngineClient client,
    OperationRecorder operations,
    WriteLedger writes,
    ValueSampler values,
    ScriptedKeys scripted,
    WrongReplicas wrong,
    @Nullable ClockCommands clock,
    String loadPrefix) {
  private static final long CONFIRMATION_MS = 1_000;

  boolean isPaused() {
    return clock != null && clock.isPaused();
  }

  KeyLimits limits() {
    return context.engine.limits(context.config);
  }

  /** No limit applies to the key, because a command of 1.1.0 could store one of any length. */
  CompletableFuture<Outcome> read(CommandId id, String key, @Nullable RequestPriority priority) {
    return submitAsOperator(id, new Operation.Get(key), priority).thenApply(Outcomes::of);
  }

  /** Reads from one replica, which may be behind or wrong. */
  CompletableFuture<Outcome> readLocally(NodeId node, String key) {
    values.onUsedByHand(key);
    return client
        .localRead(
            context.nodeHandle(node).node(),
            new Operation.Get(key),
            ClusterNetwork.CLIENT_TIMEOUT_MS)
        .thenApply(result ->
            result instanceof OperationResult.Stale stale
                ? Outcomes.ofRead(stale.entry(), node, wrong.contains(node))
                : Outcomes.of(result));
  }

  CompletableFuture<Outcome> write(
      CommandId id, String key, String value, @Nullable RequestPriority priority) {
    if (key.startsWith(ReplicatedSettings.PREFIX)) {
      return Outcomes.fail(
          FailReason.BAD_ARGUMENT, Explanation.RESERVED_KEYS, ReplicatedSettings.PREFIX);
    }
    return limits()
        .refusal(key, value)
        .map(why -> Outcomes.fail(FailReason.BAD_ARGUMENT, why))
        .orElseGet(() -> {
          Operation.Put put = new Operation.Put(key, value);
          Supplier<CompletableFuture<Outcome>> submit =
              () -> submitWrite(id, put, priority).thenApply(Outcomes::of);
          return clock == null ? submit.get() : clock.follow(put, submit);
        });
  }

  private CompletableFuture<OperationResult> submitWrite(
      CommandId id, Operation.Put put, @Nullable RequestPriority priority) {
    String key = put.key();
    Consumer<OperationResult> ledger =
        key.startsWith(loadPrefix) && Fact.KeysDeleted.isLoadKey(key)
            ? result -> writes.recordWrite(key, put.value(), result)
            : writes.recordCall(put, startsEmpty());
    return submitAsOperator(id, put, priority)
        .thenApply(result -> {
          ledger.accept(result);
          scripted.onWrittenByCommand(key);
          return result;
        });
  }

  /** A kept data directory may have writes of an earlier run, which the audit does not cover. */
  private boolean startsEmpty() {
    return context.config.dataDirectory() == null;
  }

  private CompletableFuture<OperationResult> submitAsOperator(
      CommandId id, Operation operation, @Nullable RequestPriority priority) {
    values.onUsedByHand(operation.key());
    long began = context.facts.nowMicros();
    return submitTracked(
            "operator", operation, Objects.requireNonNullElse(priority, RequestPriority.NORMAL))
        .whenComplete((result, error) -> {
          if (result instanceof OperationResult.Ok ok) {
            context.publish(
                new Fact.RequestAnswered(id, ok.leader(), context.facts.nowMicros() - began), id);
          }
        });
  }

  private CompletableFuture<OperationResult> submitTracked(
      String client, Operation operation, RequestPriority priority) {
    // Replicated settings are not written by clients.
    return operation.key().startsWith(ReplicatedSettings.PREFIX)
        ? gateway.submit(operation, priority)
        : operations.track(client, operation, () -> gateway.submit(operation, priority));
  }

  CompletableFuture<OperationResult> submitFromOutside(
      Operation operation, RequestPriority priority) {
    // An external store has clients of its own, whose writes to the same key would look like
    // faults.
    boolean hasOtherClients = context.config.engine().isExternal();
    if (hasOtherClients) {
      operations.leaveOut(operation.key());
    }
    if (!operation.isWrite()) {
      return submitTracked("outside", operation, priority);
    }
    Consumer<OperationResult> ledger =
        writes.recordCall(operation, startsEmpty() && !hasOtherClients);
    return submitTracked("outside", operation, priority)
        .thenCompose(result -> confirmRefusal(operation, result, client::submit))
        .thenApply(result -> {
          ledger.accept(result);
          scripted.onWrittenOutside(operation, result);
          if (!(result instanceof OperationResult.Fail) && !operation.hasFailedComparison(result)) {
            values.onWrittenOutside(operation.key());
          }
          return result;
        });
  }

  /** Just after its alarm is disarmed, a full store applies a write that it claims to refuse. */
  static CompletableFuture<OperationResult> confirmRefusal(
      Operation write, OperationResult result, Gateway.Sessions store) {
    String value = write.putValue();
    if (!result.isRefusedByStore() || value == null) {
      return CompletableFuture.completedFuture(result);
    }
    return store
        .submit(new Operation.Get(write.key()), CONFIRMATION_MS)
        .thenApply(read -> {
          boolean isConfirmed =
              read.isRefusedByStore()
                  || (read instanceof OperationResult.Ok(Versioned entry, _, _)
                      && (entry == null || !entry.value().equals(value)));
          return isConfirmed
              ? result
              : new OperationResult.NotKnown(Outcomes.of(result).explanation());
        });
  }

  CompletableFuture<OperationResult> auditRead(Operation read, long timeoutMs) {
    return operations.track("audit", read, () -> client.submit(read, timeoutMs));
  }
}
