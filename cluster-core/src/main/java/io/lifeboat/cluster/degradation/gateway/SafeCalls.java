package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.text.Phrase;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes a request even when the called code throws. The effect of the request is then not
 * known.
 */
public final class SafeCalls {
  private static final Logger LOG = LoggerFactory.getLogger(SafeCalls.class);

  private SafeCalls() {}

  /** The answer of a call. Never completes exceptionally. */
  public static CompletableFuture<OperationResult> call(
      Supplier<CompletableFuture<OperationResult>> asking) {
    CompletableFuture<OperationResult> answer;
    try {
      answer = asking.get();
    } catch (RuntimeException e) {
      return CompletableFuture.completedFuture(toUnknownResult(e));
    }
    return answer.exceptionally(SafeCalls::toUnknownResult);
  }

  private static OperationResult toUnknownResult(Throwable error) {
    LOG.warn("Asking for an answer failed", error);
    return new OperationResult.NotKnown(Phrase.verbatim(error.toString()));
  }
}
