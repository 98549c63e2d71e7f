package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.OperationResult.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lets only so many requests a second through to the cluster, so that an overload is the same on
 * every machine. The others wait in the order of their arrival. Thread-safe.
 */
final class CapacityLimit implements Gateway.Sessions {
  private static final long TICK_MS = 20;

  /** How much unused capacity is kept, so that a late tick on a busy machine costs none. */
  private static final double MAX_SAVED_SECONDS = 0.25;

  private final Gateway.Sessions sessions;
  private final ScheduledExecutorService timer;
  private final LongSupplier nanoTime;
  private final ToIntFunction<Operation> cost;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private volatile int perSecond;
  private double permits;
  private long refilledNanos;
  private @Nullable Future<?> ticking;

  private record Waiting(
      Operation operation,
      long sinceNanos,
      long timeoutMs,
      CompletableFuture<OperationResult> result) {}

  /**
   * @param cost for how many requests an operation counts
   */
  CapacityLimit(
      Gateway.Sessions sessions,
      ScheduledExecutorService timer,
      LongSupplier nanoTime,
      ToIntFunction<Operation> cost) {
    this.cost = cost;
    this.sessions = sessions;
    this.timer = timer;
    this.nanoTime = nanoTime;
  }

  /** Sets the requests per second; 0 lifts the limit and sends those that wait. */
  void set(int requestsPerSecond) {
    synchronized (this) {
      perSecond = requestsPerSecond;
      if (ticking == null && perSecond > 0) {
        permits = 0;
        refilledNanos = nanoTime.getAsLong();
        ticking = timer.scheduleWithFixedDelay(this::release, 0, TICK_MS, TimeUnit.MILLISECONDS);
      } else if (ticking != null && perSecond == 0) {
        ticking.cancel(false);
        ticking = null;
      }
    }
    release();
  }

  /** Null without a limit. */
  @Nullable Integer perSecond() {
    int limit = perSecond;
    return limit > 0 ? limit : null;
  }

  synchronized int waitingCount() {
    return waiting.size();
  }

  @Override
  public CompletableFuture<OperationResult> submit(Operation operation, long timeoutMs) {
    if (perSecond == 0
        || operation instanceof Operation.Mark
        || operation instanceof Operation.Restore) {
      return sessions.submit(operation, timeoutMs);
    }
    Waiting request =
        new Waiting(operation, nanoTime.getAsLong(), timeoutMs, new CompletableFuture<>());
    boolean isFirst;
    synchronized (this) {
      if (waiting.size() >= Gateway.MAX_BACKLOG) {
        return CompletableFuture.completedFuture(new OperationResult.Fail(Reason.OVERLOADED));
      }
      isFirst = waiting.isEmpty();
      waiting.addLast(request);
    }
    if (isFirst) {
      release();
    }
    return request.result;
  }

  /** Sends the requests whose turn has come, and ends those that have waited too long. */
  void release() {
    List<Runnable> due = new ArrayList<>();
    synchronized (this) {
      long now = nanoTime.getAsLong();
      permits =
          Math.min(
              permits + (now - refilledNanos) / 1e9 * perSecond, MAX_SAVED_SECONDS * perSecond);
      refilledNanos = now;
      while (!waiting.isEmpty()) {
        Waiting next = waiting.getFirst();
        long waitedMs = TimeUnit.NANOSECONDS.toMillis(now - next.sinceNanos);
        if (waitedMs > RequestDispatcher.maxWaitMs(next.timeoutMs)) {
          due.add(() -> next.result.complete(new OperationResult.Fail(Reason.EXPIRED)));
        } else if (permits >= 1 || perSecond == 0) {
          permits -= cost.applyAsInt(next.operation);
          due.add(() -> send(next, next.timeoutMs - waitedMs));
        } else {
          break;
        }
        waiting.removeFirst();
      }
    }
    due.forEach(Runnable::run);
  }

  private void send(Waiting request, long timeoutMs) {
    var _ =
        SafeCalls.call(() -> sessions.submit(request.operation, timeoutMs))
            .thenAccept(request.result::complete);
  }

  /** Ends all waiting requests. None of them was sent. */
  void failWaiting(Reason reason) {
    List<Waiting> all;
    synchronized (this) {
      all = List.copyOf(waiting);
      waiting.clear();
    }
    all.forEach(request -> request.result.complete(new OperationResult.Fail(reason)));
  }
}
