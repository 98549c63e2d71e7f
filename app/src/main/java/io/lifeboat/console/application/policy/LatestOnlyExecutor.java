package io.lifeboat.console.application.policy;

import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests on another thread, one at a time. Only the newest waiting request is kept,
 * because earlier ones are out of date.
 *
 * @param <Q> the type of a request, immutable
 * @param <A> the type of an answer
 */
final class LatestOnlyExecutor<Q, A> {
  private final Function<Q, A> answer;
  private final Executor background;
  private final Executor uiThread;
  private final BiConsumer<Q, A> then;
  private boolean busy;
  private @Nullable Q waiting;

  /**
   * Creates an idle executor.
   *
   * @param background computes the answers
   * @param uiThread runs tasks on the requesting thread
   */
  LatestOnlyExecutor(
      Function<Q, A> answer, Executor background, Executor uiThread, BiConsumer<Q, A> then) {
    this.answer = answer;
    this.background = background;
    this.uiThread = uiThread;
    this.then = then;
  }

  void submit(Q question) {
    if (busy) {
      waiting = question;
    } else {
      start(question);
    }
  }

  /** Drops the waiting request. One that is in progress is still answered. */
  void cancelPending() {
    waiting = null;
  }

  private void start(Q question) {
    busy = true;
    background.execute(() -> {
      Runnable completion = this::startNext;
      try {
        A found = answer.apply(question);
        completion =
            () -> {
              startNext();
              then.accept(question, found);
            };
      } finally {
        uiThread.execute(completion);
      }
    });
  }

  private void startNext() {
    busy = false;
    Q newest = waiting;
    waiting = null;
    if (newest != null) {
      start(newest);
    }
  }
}
