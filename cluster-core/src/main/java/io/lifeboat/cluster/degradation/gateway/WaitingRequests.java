package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.degradation.Decision;
import io.lifeboat.cluster.degradation.GatewayRules;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.OperationResult.Reason;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Treatment;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/** Requests that wait until their class is served again. Bounded and thread-safe. */
final class WaitingRequests {
  static final int CAPACITY = GatewayRules.QUEUE_CAPACITY;
  static final long PATIENCE_MS = 3_000;

  private final RequestQueue<HeldRequest> queue =
      new RequestQueue<>(CAPACITY, Gateway.CRITICAL_RESERVE);
  private final long patienceNanos;
  private final LongSupplier nanoTime;
  private volatile boolean closed;

  /**
   * @param patienceMs the longest waiting time
   * @param nanoTime as {@link System#nanoTime}
   */
  WaitingRequests(long patienceMs, LongSupplier nanoTime) {
    this.patienceNanos = TimeUnit.MILLISECONDS.toNanos(patienceMs);
    this.nanoTime = nanoTime;
  }

  private record HeldRequest(
      RequestClass request, Operation operation, CompletableFuture<OperationResult> result) {
    void fail(Reason reason, Decision decision) {
      result.complete(new OperationResult.Fail(reason, decision.cause()));
    }
  }

  CompletableFuture<OperationResult> hold(RequestClass request, Operation operation) {
    CompletableFuture<OperationResult> result = new CompletableFuture<>();
    HeldRequest held = new HeldRequest(request, operation, result);
    long deadline = nanoTime.getAsLong() + patienceNanos;
    HeldRequest without;
    synchronized (queue) {
      without = closed ? held : queue.offer(request.priority(), held, deadline);
    }
    if (without != null) {
      without.result.complete(new OperationResult.Fail(closed ? Reason.CLOSED : Reason.OVERLOADED));
    }
    return result;
  }

  /**
   * Sends or ends requests that need not wait any longer.
   *
   * @param serve sends a request whose class is served again
   */
  void release(
      GatewayRules rules,
      BiFunction<RequestClass, Operation, CompletableFuture<OperationResult>> serve) {
    List<HeldRequest> over;
    List<HeldRequest> next;
    synchronized (queue) {
      over = queue.removeExpired(nanoTime.getAsLong());
      next =
          queue.removeMatching(
              held -> rules.admissionDecision(held.request).treatment() != Treatment.QUEUED);
    }
    over.forEach(held -> held.fail(Reason.QUEUED_TOO_LONG, rules.admissionDecision(held.request)));
    for (HeldRequest held : next) {
      Decision decision = rules.admissionDecision(held.request);
      switch (decision.treatment()) {
        case FULL, STALE_READ ->
            serve
                .apply(held.request, held.operation)
                .whenComplete((result, error) -> held.result.complete(result));
        case READ_ONLY -> held.fail(Reason.READ_ONLY, decision);
        case QUEUED, SHED -> held.fail(Reason.SHED, decision);
      }
    }
  }

  /** Ends all waiting requests. */
  void close() {
    closed = true;
    List<HeldRequest> left;
    synchronized (queue) {
      left = queue.removeMatching(held -> true);
    }
    left.forEach(held -> held.result.complete(new OperationResult.Fail(Reason.CLOSED)));
  }

  int queueDepth(RequestPriority priority) {
    synchronized (queue) {
      return queue.depth(priority);
    }
  }
}
