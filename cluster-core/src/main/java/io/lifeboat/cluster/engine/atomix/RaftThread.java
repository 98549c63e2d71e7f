package io.lifeboat.cluster.engine.atomix;

import io.atomix.utils.concurrent.ThreadContext;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.RefusedByNodeException;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The thread that runs all Raft code of a node. Tasks are dropped after the node's process has
 * ended, because its log may be closed at any moment.
 */
final class RaftThread {
  final Environment environment;
  private final ThreadContext context;
  private final BooleanSupplier ended;
  private final Map<Long, CompletableFuture<?>> asked = new ConcurrentHashMap<>();
  private final AtomicLong lastRequest = new AtomicLong();
  private volatile boolean closed;

  RaftThread(Environment environment, ThreadContext context, BooleanSupplier ended) {
    this.environment = environment;
    this.context = context;
    this.ended = ended;
  }

  void run(Runnable task) {
    context.execute(() -> {
      if (!ended.getAsBoolean()) {
        task.run();
      }
    });
  }

  void schedule(Duration delay, Runnable task) {
    context.schedule(
        delay,
        () -> {
          if (!ended.getAsBoolean()) {
            task.run();
          }
        });
  }

  /**
   * Runs a task that may take a while.
   *
   * @return fails if the task fails, or with a timeout, in which case the result is not known
   */
  <T> CompletableFuture<T> callWithTimeout(Duration limit, Supplier<CompletableFuture<T>> task) {
    CompletableFuture<T> answer = call(task);
    long request = lastRequest.incrementAndGet();
    asked.put(request, answer);
    answer.whenComplete((result, error) -> asked.remove(request));
    if (closed) {
      abandonRequests();
    }
    return environment.orTimeout(answer, limit);
  }

  /** Fails the open requests once the thread has ended. They may have taken effect. */
  void abandonRequests() {
    closed = true;
    asked.forEach((request, open) ->
        open.completeExceptionally(new ExplainedIOException(Explanation.PROCESS_ENDED.of())));
  }

  /** Runs a task without a time limit, for a sender that has its own. */
  <T> CompletableFuture<T> call(Supplier<CompletableFuture<T>> task) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    context.execute(() -> {
      if (ended.getAsBoolean()) {
        answer.completeExceptionally(new RefusedByNodeException(Explanation.PROCESS_ENDED.of()));
        return;
      }
      try {
        Futures.forward(task.get(), answer);
      } catch (RuntimeException e) {
        answer.completeExceptionally(e);
      }
    });
    return answer;
  }

  /** Runs a short task that has a result. */
  <T> CompletableFuture<T> getWithTimeout(Duration limit, Supplier<T> task) {
    return callWithTimeout(limit, () -> CompletableFuture.completedFuture(task.get()));
  }

  /** Runs a short task. */
  CompletableFuture<Void> runWithTimeout(Duration limit, Runnable task) {
    return callWithTimeout(
        limit,
        () -> {
          task.run();
          return CompletableFuture.completedFuture(null);
        });
  }
}
