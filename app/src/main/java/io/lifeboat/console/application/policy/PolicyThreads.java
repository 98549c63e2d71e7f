package io.lifeboat.console.application.policy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * The threads of the policy editor.
 *
 * @param background one thread for the engines
 * @param uiThread runs tasks on the window's thread
 * @param nanoTime the clock
 * @param timer runs a task on the window's thread after some milliseconds
 */
record PolicyThreads(
    Executor background,
    Executor uiThread,
    LongSupplier nanoTime,
    BiConsumer<Long, Runnable> timer) {
  private static final long QUIET_MS = 300;

  /** The threads with the system clock. */
  public static PolicyThreads of(Executor background, Executor uiThread) {
    return new PolicyThreads(
        background,
        uiThread,
        System::nanoTime,
        (ms, task) ->
            CompletableFuture.delayedExecutor(ms, TimeUnit.MILLISECONDS, uiThread).execute(task));
  }

  Debouncer debounce(Runnable then) {
    return new Debouncer(QUIET_MS, nanoTime, timer, then);
  }
}
