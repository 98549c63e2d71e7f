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
  private boolean asked;
  private boolean ready;
  private @Nullable Runnable then;

  PythonStarter(Supplier<CompletableFuture<Boolean>> warmUp, Executor uiThread) {
    this.warmUp = warmUp;
    this.uiThread = uiThread;
  }

  boolean isReadyFor(PolicyLanguage language) {
    return language != PolicyLanguage.PYTHON || ready;
  }

  /** Runs this task when Python is ready, replacing any task that is already waiting. */
  void whenReady(Runnable next) {
    then = next;
    if (!asked) {
      asked = true;
      warmUp.get().whenComplete((ok, error) -> uiThread.execute(this::onStarted));
    }
  }

  private void onStarted() {
    ready = true;
    Runnable next = then;
    then = null;
    if (next != null) {
      next.run();
    }
  }
}
