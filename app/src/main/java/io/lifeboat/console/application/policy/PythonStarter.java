package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts Python for the first text in it, without blocking. If Python cannot start, it still counts
 * as ready, and the engine reports the problem.
 */
final class PythonStarter {
  private final Supplier<CompletableFuture<Boolean>> warmUp;
  private final Executor uiThread;
  private boolean isRequested;
  private boolean ready;
  private @Nullable Runnable onReady;

  PythonStarter(Supplier<CompletableFuture<Boolean>> warmUp, Executor uiThread) {
    this.warmUp = warmUp;
    this.uiThread = uiThread;
  }

  boolean isReadyFor(PolicyLanguage language) {
    return language != PolicyLanguage.PYTHON || ready;
  }

  /** Runs this task when Python is ready, replacing any task that is already waiting. */
  void whenReady(Runnable next) {
    onReady = next;
    if (!isRequested) {
      isRequested = true;
      warmUp.get().whenComplete((ok, error) -> uiThread.execute(this::onStarted));
    }
  }

  private void onStarted() {
    ready = true;
    Runnable next = onReady;
    onReady = null;
    if (next != null) {
      next.run();
    }
  }
}
