package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.environment.Environment;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Freezes a node that runs in this process, by blocking its thread. */
public final class Freezer {
  private volatile CompletableFuture<Void> released = new CompletableFuture<>();

  /** Blocks the thread after the tasks that it already has. */
  public void freeze(Executor thread) {
    CompletableFuture<Void> end = new CompletableFuture<>();
    released = end;
    thread.execute(() -> Environment.current().awaitQuietly(end, Environment.FOREVER));
  }

  public void unfreeze() {
    released.complete(null);
  }
}
