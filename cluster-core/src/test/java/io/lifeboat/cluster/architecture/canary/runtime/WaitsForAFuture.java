package io.lifeboat.cluster.architecture.canary.runtime;

import java.util.concurrent.CompletableFuture;

/** A canary: it bypasses the environment. */
public final class WaitsForAFuture {
  String answer(CompletableFuture<String> asked) {
    return asked.join();
  }
}
