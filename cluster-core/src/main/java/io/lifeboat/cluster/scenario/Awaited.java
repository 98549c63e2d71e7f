package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.environment.Environment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
  static <T> Awaited<T> of(
      Environment environment, CompletionStage<T> stage, long limitMs, String what)
      throws InterruptedException {
    CompletableFuture<T> future = stage.toCompletableFuture();
    if (!environment.await(future, Duration.ofMillis(limitMs))) {
      return new Awaited<>(null, what + " within " + limitMs + " ms.");
    }
    if (future.isCompletedExceptionally()) {
      Throwable cause = future.exceptionNow();
      return new Awaited<>(
          null, what + ": " + (cause.getMessage() == null ? cause : cause.getMessage()) + ".");
    }
    return new Awaited<>(future.resultNow(), "");
  }
}
