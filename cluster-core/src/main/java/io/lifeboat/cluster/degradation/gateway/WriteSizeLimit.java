package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import java.util.concurrent.CompletableFuture;

/**
 * Refuses a write that does not fit into a log entry. The engine's own refusal cannot be told from
 * a lost answer. This concerns the load, because {@link KeyLimits} stops the writes of users
 * earlier.
 *
 * @param maxBytes for the key and the value together, in UTF-8
 */
public record WriteSizeLimit(Gateway.Sessions sessions, int maxBytes) implements Gateway.Sessions {
  @Override
  public CompletableFuture<OperationResult> submit(Operation operation, long timeoutMs) {
    String value = operation.putValue();
    return value != null && KeyLimits.bytesOf(operation.key(), value) > maxBytes
        ? CompletableFuture.completedFuture(
            new OperationResult.Fail(OperationResult.Reason.TOO_LARGE))
        : sessions.submit(operation, timeoutMs);
  }
}
