package io.lifeboat.cluster.degradation.gateway;

import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadConfig;
import io.lifeboat.cluster.degradation.GatewayRules;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.OperationResult.Reason;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Sends requests to the cluster while limits are enabled: priority queue, bulkhead, circuit
 * breaker, and retries within a budget. A write is retried only when it certainly had no effect.
 * Sessions repeat requests under the same number, so these are applied once. Thread-safe.
 */
final class RequestDispatcher {
  /**
   * The queue capacity. It is lower than the number of requests that the built-in client keeps
   * open, so that overload shows here.
   */
  static final int QUEUE = GatewayRules.QUEUE_CAPACITY;

  /** One request for each session, so that the rest wait here, ordered by priority. */
  static final int IN_FLIGHT = 32;

  /**
   * Below this depth the cluster has spare capacity. It is above zero because requests and answers
   * arrive in groups, and sessions would be idle in between.
   */
  static final int SHORT_QUEUE = 3 * IN_FLIGHT;

  /** How long a request waits for spare capacity. */
  static final long SPARE_WAIT_MS = 500;

  /** How long a read waits for the leader alone, if replicas answer its class by now. */
  private static final long LEADER_ONLY_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

  private static final long FIRST_BACKOFF_MS = 50;
  private static final int MAX_ATTEMPTS = 4;

  private final Gateway.Sessions sessions;
  private final Gateway.StaleReads staleReads;
  private final Predicate<RequestClass> isStaleNow;
  private final SerialExecutor timer;
  private final long timeoutMs;
  private final Breaker breaker;
  private final LongSupplier nanoTime;
  private final RetryBudget budget;
  private final RequestQueue<Job> queue = new RequestQueue<>(QUEUE, Gateway.CRITICAL_RESERVE);
  private final Bulkhead bulkhead =
      Bulkhead.of(
          "cluster",
          BulkheadConfig.custom()
              .maxConcurrentCalls(IN_FLIGHT)
              .maxWaitDuration(Duration.ZERO)
              .build());
  private final Backoff backoff;

  /**
   * @param isStaleNow whether replicas answer the reads of a class now, which then applies to
   *     queued reads too
   * @param timer runs retries
   * @param timeoutMs the time limit of a request, including queueing and retries
   * @param nanoTime as {@link System#nanoTime}
   */
  RequestDispatcher(
      Gateway.Sessions sessions,
      Gateway.StaleReads staleReads,
      Predicate<RequestClass> isStaleNow,
      SerialExecutor timer,
      long timeoutMs,
      Breaker breaker,
      LongSupplier nanoTime) {
    this.sessions = sessions;
    this.staleReads = staleReads;
    this.isStaleNow = isStaleNow;
    this.timer = timer;
    this.backoff = new Backoff(FIRST_BACKOFF_MS, timer.environment());
    this.timeoutMs = timeoutMs;
    this.breaker = breaker;
    this.nanoTime = nanoTime;
    this.budget = new RetryBudget(nanoTime);
  }

  private volatile boolean hasLimits;
  private volatile boolean hasRetries;
  private volatile boolean closed;

  /** The reads that the leader has not answered yet, and when each was sent. */
  private final Map<Job, Long> openReads = new ConcurrentHashMap<>();

  /** Requests that wait for a retry; never more than the budget allows. */
  private final Set<Job> backingOff = ConcurrentHashMap.newKeySet();

  /**
   * Enables or disables limits and retries. Without limits, every request is sent at once,
   * regardless of the breaker.
   */
  void configure(boolean withLimits, boolean withRetries) {
    if (withLimits != hasLimits) {
      breaker.reset();
    }
    hasLimits = withLimits;
    hasRetries = withRetries;
    if (!withLimits) {
      List<Job> queued;
      synchronized (queue) {
        queued = queue.removeMatching(job -> true);
      }
      queued.forEach(this::route);
    }
  }

  private record Job(
      RequestClass request,
      Operation operation,
      CompletableFuture<OperationResult> result,
      long sendByNanos,
      long deadlineNanos,
      int attempt) {
    Job nextAttempt() {
      return new Job(request, operation, result, deadlineNanos, deadlineNanos, attempt + 1);
    }

    void fail(Reason reason) {
      result.complete(new OperationResult.Fail(reason));
    }
  }

  /** Sends a request. The future never completes exceptionally. */
  CompletableFuture<OperationResult> submit(RequestClass request, Operation operation) {
    return submit(request, operation, maxWaitMs(timeoutMs));
  }

  /**
   * A request that is sent just before its time limit occupies the cluster and still ends as not
   * known. In a long queue that would happen to all of them.
   */
  static long maxWaitMs(long timeoutMs) {
    return timeoutMs - timeoutMs / 5;
  }

  /**
   * Sends a request if more important ones leave capacity for it. If not, it soon fails as {@link
   * Reason#OVERLOADED}.
   */
  CompletableFuture<OperationResult> submitIfSpareCapacity(
      RequestClass request, Operation operation) {
    return hasSpareCapacity()
        ? submit(request, operation, SPARE_WAIT_MS)
        : CompletableFuture.completedFuture(new OperationResult.Fail(Reason.OVERLOADED));
  }

  boolean hasSpareCapacity() {
    synchronized (queue) {
      return queue.size() < SHORT_QUEUE;
    }
  }

  private CompletableFuture<OperationResult> submit(
      RequestClass request, Operation operation, long longestWaitMs) {
    if (request.kind() == RequestKind.ADMIN) {
      return sessions.submit(operation, timeoutMs);
    }
    budget.onNewRequest();
    CompletableFuture<OperationResult> result = new CompletableFuture<>();
    long now = nanoTime.getAsLong();
    long sendBy = now + TimeUnit.MILLISECONDS.toNanos(longestWaitMs);
    long deadline = now + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    route(new Job(request, operation, result, sendBy, deadline, 1));
    return result;
  }

  private long remainingMs(Job job) {
    return TimeUnit.NANOSECONDS.toMillis(job.deadlineNanos - nanoTime.getAsLong());
  }

  private boolean isStaleRead(Job job) {
    return !job.operation.isWrite() && isStaleNow.test(job.request);
  }

  private void readFromReplicas(Job job) {
    staleReads.read(job.operation).whenComplete((result, error) -> job.result.complete(result));
  }

  private void route(Job job) {
    if (isStaleRead(job)) {
      readFromReplicas(job);
    } else if (hasLimits) {
      enqueue(job);
    } else {
      sendWithoutLimits(job);
    }
  }

  private void sendWithoutLimits(Job job) {
    askLeader(job).whenComplete((result, error) -> completeOrRetry(job, result));
  }

  private void completeOrRetry(Job job, OperationResult result) {
    if (!tryScheduleRetry(job, result)) {
      job.result.complete(result);
    }
  }

  /** An attempt gets all the remaining time, because the sessions repeat lost requests. */
  private CompletableFuture<OperationResult> askLeader(Job job) {
    CompletableFuture<OperationResult> answer =
        sessions.submit(job.operation, Math.max(1, remainingMs(job)));
    if (job.operation.isWrite() || !hasRetries) {
      return answer;
    }
    openReads.put(job, nanoTime.getAsLong());
    return answer.whenComplete((result, error) -> openReads.remove(job));
  }

  /** Lets replicas answer reads that were admitted before their class went to the replicas. */
  private void redirectWaitingReads() {
    List<Job> queued;
    synchronized (queue) {
      queued = queue.removeMatching(this::isStaleRead);
    }
    queued.forEach(this::readFromReplicas);
    long now = nanoTime.getAsLong();
    openReads.forEach((job, sentNanos) -> {
      if (now - sentNanos >= LEADER_ONLY_NANOS
          && isStaleRead(job)
          && openReads.remove(job, sentNanos)) {
        staleReads
            .read(job.operation)
            .whenComplete((result, error) -> {
              if (result instanceof OperationResult.Stale) {
                job.result.complete(result);
              }
            });
      }
    });
  }

  private void enqueue(Job job) {
    Job without;
    synchronized (queue) {
      without = closed ? job : queue.offer(job.request.priority(), job, job.sendByNanos);
    }
    if (without != null) {
      without.fail(closed ? Reason.CLOSED : Reason.OVERLOADED);
    }
    dispatch();
  }

  private void dispatch() {
    while (true) {
      Job job;
      synchronized (queue) {
        if (queue.size() == 0 || !bulkhead.tryAcquirePermission()) {
          return;
        }
        job = queue.poll();
      }
      if (job == null) {
        bulkhead.releasePermission();
      } else if (job.sendByNanos - nanoTime.getAsLong() <= 0) {
        bulkhead.releasePermission();
        job.fail(Reason.OVERLOADED);
      } else if (isStaleRead(job)) {
        bulkhead.releasePermission();
        readFromReplicas(job);
      } else {
        sendIfPermitted(job);
      }
    }
  }

  private void sendIfPermitted(Job job) {
    int pass = breaker.tryAcquirePermit();
    if (pass == Breaker.REFUSED) {
      bulkhead.releasePermission();
      job.fail(Reason.BREAKER_OPEN);
    } else {
      send(job, pass);
    }
  }

  private void send(Job job, int pass) {
    askLeader(job)
        .whenComplete((result, error) -> {
          bulkhead.onComplete();
          breaker.recordResult(pass, result);
          completeOrRetry(job, result);
          dispatch();
        });
  }

  private boolean tryScheduleRetry(Job job, OperationResult result) {
    long waitMs = backoff.waitMs(job.attempt);
    if (!hasRetries
        || job.result.isDone()
        || !isRetryable(job.operation, result)
        || job.attempt >= MAX_ATTEMPTS
        || remainingMs(job) <= waitMs
        || closed
        || !budget.tryAcquire()) {
      return false;
    }
    backingOff.add(job);
    try {
      timer.schedule(() -> retry(job, result), waitMs, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closing) {
      backingOff.remove(job);
      return false;
    }
    if (closed) {
      job.fail(Reason.CLOSED);
    }
    return true;
  }

  private void retry(Job job, OperationResult before) {
    backingOff.remove(job);
    if (closed) {
      job.fail(Reason.CLOSED);
    } else if (remainingMs(job) <= 0) {
      job.result.complete(before);
    } else {
      route(job.nextAttempt());
    }
  }

  /** Whether the request certainly had no effect, or cannot have one. */
  private static boolean isRetryable(Operation operation, OperationResult result) {
    return switch (result) {
      case OperationResult.Ok _, OperationResult.Stale _ -> false;
      case OperationResult.NotKnown _ -> !operation.isWrite();
      case OperationResult.Fail fail ->
          fail.reason() == Reason.NO_LEADER
              || fail.reason() == Reason.OVERLOADED
              || fail.reason() == Reason.EXPIRED;
    };
  }

  /** Ends queued requests that have waited too long. */
  void expire() {
    breaker.resetIfIdle();
    redirectWaitingReads();
    List<Job> over;
    synchronized (queue) {
      over = queue.removeExpired(nanoTime.getAsLong());
    }
    over.forEach(job -> job.fail(Reason.OVERLOADED));
  }

  /** Ends all queued requests. Requests that were sent end with the sessions. */
  void close() {
    closed = true;
    List<Job> left;
    synchronized (queue) {
      left = queue.removeMatching(job -> true);
    }
    left.forEach(job -> job.fail(Reason.CLOSED));
    backingOff.forEach(job -> job.fail(Reason.CLOSED));
  }

  int queueDepth(RequestPriority priority) {
    synchronized (queue) {
      return queue.depth(priority);
    }
  }

  int inFlight() {
    return IN_FLIGHT - bulkhead.getMetrics().getAvailableConcurrentCalls();
  }

  RetryBudget budget() {
    return budget;
  }
}
