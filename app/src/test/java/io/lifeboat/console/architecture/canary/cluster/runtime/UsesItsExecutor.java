package io.lifeboat.console.architecture.canary.cluster.runtime;

import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Next to the canaries: it is right. */
public final class UsesItsExecutor {
  CompletableFuture<Integer> roll(long seed, Executor executor) {
    return CompletableFuture.supplyAsync(() -> new Random(seed).nextInt(), executor);
  }
}
