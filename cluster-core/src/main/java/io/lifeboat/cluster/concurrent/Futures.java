package io.lifeboat.cluster.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Combines futures, and reads their errors. */
public final class Futures {
  private Futures() {}

  /** Completes one future as another completes, with the same value or error. */
  public static <T> void forward(CompletionStage<? extends T> from, CompletableFuture<T> to) {
    from.whenComplete((value, error) -> {
      if (error == null) {
        to.complete(value);
      } else {
        to.completeExceptionally(error);
      }
    });
  }

  /** Completes when all have completed, and fails if one has failed. */
  public static CompletableFuture<Void> allOf(Stream<? extends CompletableFuture<?>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
  }

  /** The error without the wrapper that dependent stages put around it. */
  public static Throwable unwrap(Throwable error) {
    Throwable cause = error.getCause();
    return error instanceof CompletionException && cause != null ? cause : error;
  }
}
