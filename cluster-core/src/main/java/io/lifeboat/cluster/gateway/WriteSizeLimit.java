package io.lifeboat.cluster.gateway;

import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/**
 * Refuses a write that does not fit into a log entry. The engine's own refusal cannot be told from
 * a lost answer.
 *
 * @param maxBytes for the key and the value together, in UTF-8
 */
public record WriteSizeLimit(Gateway.Sessions sessions, int maxBytes) implements Gateway.Sessions {
  public static boolean exceeds(Operation operation, int maxBytes) {
    return operation instanceof Operation.Put(String key, String value)
        && (key + value).getBytes(StandardCharsets.UTF_8).length > maxBytes;
  }

  @Override
  public CompletableFuture<OperationResult> submit(Operation operation, long timeoutMs) {
    return exceeds(operation, maxBytes)
        ? CompletableFuture.completedFuture(
            new OperationResult.Fail(OperationResult.Reason.TOO_LARGE))
        : sessions.submit(operation, timeoutMs);
  }
}
