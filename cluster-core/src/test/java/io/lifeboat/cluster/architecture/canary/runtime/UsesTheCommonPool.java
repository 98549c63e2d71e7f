package io.lifeboat.cluster.architecture.canary.runtime;

import java.util.concurrent.CompletableFuture;

/** A canary: it bypasses the environment. */
public final class UsesTheCommonPool {
  CompletableFuture<Void> later(Runnable task) {
    return CompletableFuture.runAsync(task);
  }
}
