package io.lifeboat.cluster.scenario;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The result of waiting for the cluster.
 *
 * @param failure a sentence that says why there is no result; empty after a success
 */
record Awaited<T>(@Nullable T value, String failure) {
  /**
   * Waits for a stage.
   *
   * @param what the start of the sentence for a failure
   */
  static <T> Awaited<T> of(CompletionStage<T> stage, long limitMs, String what)
      throws InterruptedException {
    try {
      return new Awaited<>(stage.toCompletableFuture().get(limitMs, TimeUnit.MILLISECONDS), "");
    } catch (TimeoutException e) {
      return new Awaited<>(null, what + " within " + limitMs + " ms.");
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return new Awaited<>(
          null, what + ": " + (cause.getMessage() == null ? cause : cause.getMessage()) + ".");
    }
  }
}
