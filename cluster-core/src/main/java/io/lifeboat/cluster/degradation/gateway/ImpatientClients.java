package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.AttemptFigures;
import io.lifeboat.cluster.model.RetryMode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Clients that abandon an attempt after {@value #PATIENCE_MS} ms, and may send it again. The server
 * does not learn of that, so an abandoned attempt keeps its place in every queue. Thread-safe.
 */
final class ImpatientClients {
  private static final long PATIENCE_MS = 1_000;
  private static final int MAX_ATTEMPTS = 4;
  private static final long FIRST_BACKOFF_MS = 500;
  private static final OperationResult ABANDONED =
      new OperationResult.NotKnown(Explanation.NO_ANSWER_IN_MS.of(PATIENCE_MS));

  private final SerialExecutor timer;
  private final Backoff backoff;

  /** Its clock stands still, so that only requests earn retries. */
  private final RetryBudget budget = new RetryBudget(() -> 0);

  private final AtomicLong retries = new AtomicLong();
  private final AtomicLong lateAnswers = new AtomicLong();
  private final AtomicInteger abandoned = new AtomicInteger();
  private volatile @Nullable RetryMode mode;

  ImpatientClients(SerialExecutor timer) {
    this.timer = timer;
    this.backoff = new Backoff(FIRST_BACKOFF_MS, timer.environment());
  }

  /** Also applies to the open requests; null ends all retries. */
  void setMode(@Nullable RetryMode next) {
    mode = next;
  }

  boolean isActive() {
    return mode != null;
  }

  /** Makes the attempts of one request, and completes with what its client knows in the end. */
  CompletableFuture<OperationResult> request(Gateway.Attempt attempt) {
    budget.onNewRequest();
    Request request = new Request(attempt);
    request.send();
    return request.result;
  }

  /**
   * The figures since the last call; null if there are no such clients, and nothing is left of
   * them.
   */
  @Nullable AttemptFigures drain() {
    AttemptFigures figures =
        new AttemptFigures(retries.getAndSet(0), lateAnswers.getAndSet(0), abandoned.get());
    return isActive() || !figures.equals(new AttemptFigures(0, 0, 0)) ? figures : null;
  }

  private CompletableFuture<OperationResult> awaitOrAbandon(
      CompletableFuture<OperationResult> answer) {
    CompletableFuture<OperationResult> seen = answer.copy();
    trySchedule(
        () -> {
          if (seen.complete(ABANDONED)) {
            abandoned.incrementAndGet();
            var _ = answer.thenAccept(this::onAbandonedEnded);
          }
        },
        PATIENCE_MS);
    return seen;
  }

  private void onAbandonedEnded(OperationResult result) {
    abandoned.decrementAndGet();
    if (result.isServed()) {
      lateAnswers.incrementAndGet();
    }
  }

  /** False while the cluster closes. */
  private boolean trySchedule(Runnable task, long delayMs) {
    try {
      var _ = timer.schedule(task, delayMs, TimeUnit.MILLISECONDS);
      return true;
    } catch (RejectedExecutionException closing) {
      return false;
    }
  }

  /** A refusal is an answer, which even an eager client accepts. */
  private static boolean isRetryable(OperationResult result) {
    return result instanceof OperationResult.Fail fail
        ? !Gateway.isRefusal(fail) && fail.reason() != OperationResult.Reason.CLOSED
        : !result.isServed();
  }

  /** Its attempts follow each other, so it needs no lock. */
  private final class Request {
    private final Gateway.Attempt attempt;
    private final CompletableFuture<OperationResult> result = new CompletableFuture<>();
    private int attempts;
    private @Nullable OperationResult unanswered;

    Request(Gateway.Attempt attempt) {
      this.attempt = attempt;
    }

    void send() {
      if (++attempts > 1) {
        retries.incrementAndGet();
      }
      var _ = awaitOrAbandon(attempt.send()).thenAccept(this::onAttemptEnded);
    }

    private void onAttemptEnded(OperationResult seen) {
      if (seen instanceof OperationResult.NotKnown) {
        unanswered = seen;
      }
      if (!(isRetryable(seen) && attempts < MAX_ATTEMPTS && tryScheduleRetry())) {
        // An earlier attempt may take effect although the last one certainly had none.
        result.complete(seen.isServed() || unanswered == null ? seen : unanswered);
      }
    }

    private boolean tryScheduleRetry() {
      return switch (mode) {
        case null -> false;
        case NONE -> false;
        case EAGER -> trySchedule(this::send, 0);
        case BUDGET -> budget.tryAcquire() && trySchedule(this::send, backoff.waitMs(attempts));
      };
    }
  }
}
