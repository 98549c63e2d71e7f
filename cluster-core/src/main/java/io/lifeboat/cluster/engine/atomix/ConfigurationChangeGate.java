package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.environment.Environment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Allows one change of the configuration at a time (Raft §6). The engine has the same rule, but it
 * records a change one task later than it appends it. A second change in between would undo the
 * first.
 */
final class ConfigurationChangeGate {
  /**
   * After this time a change has been answered, or its leader is frozen or has lost its majority.
   */
  private static final long LIMIT_SECONDS = 10;

  private final AtomicBoolean passing = new AtomicBoolean();

  /**
   * @param change completes when the change is done or has failed
   * @param refusal the answer while another change is in progress
   */
  <T> CompletableFuture<T> runExclusively(
      Supplier<CompletableFuture<T>> change, Supplier<T> refusal) {
    if (!passing.compareAndSet(false, true)) {
      return CompletableFuture.completedFuture(refusal.get());
    }
    CompletableFuture<T> answer;
    try {
      answer = change.get();
    } catch (RuntimeException e) {
      passing.set(false);
      throw e;
    }
    CompletableFuture<?> reopened =
        Environment.current()
            .orTimeout(answer.copy(), Duration.ofSeconds(LIMIT_SECONDS))
            .handle((_, _) -> passing.getAndSet(false));
    // The caller may ask for the next change as soon as it has the answer.
    CompletableFuture<T> result = new CompletableFuture<>();
    var _ = reopened.thenRun(() -> Futures.forward(answer, result));
    return result;
  }
}
