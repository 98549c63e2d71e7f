package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A simulated cluster that answers a fixed number of requests a second, in their order. */
final class FixedCapacityCluster implements Gateway.Sessions {
  private final Deque<Call> calls = new ArrayDeque<>();
  private final int perSecond;
  private long nowMs;
  private long thousandths;

  private record Call(CompletableFuture<OperationResult> result, long deadlineMs) {}

  FixedCapacityCluster(int perSecond) {
    this.perSecond = perSecond;
  }

  @Override
  public CompletableFuture<OperationResult> submit(Operation operation, long timeoutMs) {
    Call call = new Call(new CompletableFuture<>(), nowMs + timeoutMs);
    calls.addLast(call);
    return call.result;
  }

  long nowMs() {
    return nowMs;
  }

  /** Unused capacity is lost, and a request that has timed out still uses its share. */
  void passMillisecond(boolean hasLeader) {
    nowMs++;
    thousandths = hasLeader && !calls.isEmpty() ? thousandths + perSecond : 0;
    List<Call> answered = new ArrayList<>();
    for (; thousandths >= 1_000 && !calls.isEmpty(); thousandths -= 1_000) {
      answered.add(calls.removeFirst());
    }
    thousandths %= 1_000;
    List<Call> late = calls.stream().filter(call -> call.deadlineMs <= nowMs).toList();
    answered.forEach(call -> call.result.complete(AskedSessions.OK));
    late.forEach(call -> call.result.complete(AskedSessions.NOT_KNOWN));
  }
}
