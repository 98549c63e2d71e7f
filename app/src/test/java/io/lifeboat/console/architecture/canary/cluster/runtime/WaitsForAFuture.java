package io.lifeboat.console.architecture.canary.cluster.runtime;

import java.util.concurrent.CompletableFuture;

/** A canary: it bypasses the environment. */
public final class WaitsForAFuture {
  String answer(CompletableFuture<String> asked) {
    return asked.join();
  }
}
