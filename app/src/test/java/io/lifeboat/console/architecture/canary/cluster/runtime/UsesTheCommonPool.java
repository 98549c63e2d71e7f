package io.lifeboat.console.architecture.canary.cluster.runtime;

import java.util.concurrent.CompletableFuture;

/** A canary: it bypasses the environment. */
public final class UsesTheCommonPool {
  CompletableFuture<Void> later(Runnable task) {
    return CompletableFuture.runAsync(task);
  }
}
