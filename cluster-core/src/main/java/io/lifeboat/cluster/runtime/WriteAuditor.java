package io.lifeboat.cluster.runtime;

import static io.lifeboat.cluster.text.English.count;

import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.workload.OutsideWrites;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import io.lifeboat.cluster.workload.WriteLedger;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Reads all acknowledged writes again after the load has ended.
 *
 * @param quietLimitMs how long open writes may take to end
 */
record WriteAuditor(
    Gateway.Sessions sessions,
    WorkloadGenerator workload,
    OutsideWrites outside,
    WriteLedger writes,
    SerialExecutor timer,
    long quietLimitMs) {
  private static final int BATCH = 256;
  private static final long READ_TIMEOUT_MS = 10_000;
  private static final long QUIET_TIMEOUT_MS = 10_000;

  WriteAuditor(
      Gateway.Sessions sessions,
      WorkloadGenerator workload,
      OutsideWrites outside,
      WriteLedger writes,
      SerialExecutor timer) {
    this(sessions, workload, outside, writes, timer, QUIET_TIMEOUT_MS);
  }

  /**
   * Waits until all operations and restores have ended, and reads all keys again. Fails when
   * operations take longer than the limit, because the result would prove nothing.
   */
  CompletableFuture<WriteAudit> audit() {
    workload.stopIfSwitchedOff();
    CompletableFuture<WriteAudit> result = new CompletableFuture<>();
    outside.pause();
    awaitQuiescence(nowMicros() + quietLimitMs * 1_000, result);
    // A copy, so that the pause also ends if the caller gives up.
    return result.whenComplete((_, _) -> outside.resume()).copy();
  }

  private void awaitQuiescence(long deadlineMicros, CompletableFuture<WriteAudit> result) {
    int inFlight = workload.inFlight() + outside.inFlight();
    OptionalLong restores = writes.settledRestores();
    if (inFlight == 0 && restores.isPresent()) {
      Map<String, WriteLedger.ReadBack> read = new ConcurrentHashMap<>();
      readBack(
          writes.keys(),
          0,
          read,
          () -> {
            WriteAudit audit = writes.audit(read);
            if (writes.settledRestores().equals(restores)) {
              result.complete(audit);
            } else {
              // Some keys may have been read before a restore, and others after it.
              awaitQuiescence(nowMicros() + quietLimitMs * 1_000, result);
            }
          });
    } else if (nowMicros() < deadlineMicros) {
      timer.schedule(() -> awaitQuiescence(deadlineMicros, result), 20, TimeUnit.MILLISECONDS);
    } else {
      String open =
          inFlight > 0
              ? count(inFlight, "operation is", "operations are") + " still in progress"
              : "the outcome of a restore is still not known";
      result.completeExceptionally(
          new IllegalStateException(open + " after " + quietLimitMs + " ms"));
    }
  }

  private long nowMicros() {
    return timer.environment().nanoTime() / 1_000;
  }

  /** Reads a key. An unanswered read is retried in another session. */
  private CompletableFuture<OperationResult> read(String key) {
    return sessions
        .submit(new Operation.Get(key), READ_TIMEOUT_MS)
        .thenCompose(answer ->
            answer instanceof OperationResult.Ok
                ? CompletableFuture.completedFuture(answer)
                : sessions.submit(new Operation.Get(key), READ_TIMEOUT_MS));
  }

  /** Reads the keys in batches, so that none waits longer than its time limit. */
  private void readBack(
      List<String> keys, int from, Map<String, WriteLedger.ReadBack> read, Runnable then) {
    if (from >= keys.size()) {
      then.run();
      return;
    }
    int to = Math.min(from + BATCH, keys.size());
    CompletableFuture<?>[] reads =
        keys.subList(from, to).stream()
            .map(key ->
                read(key)
                    .thenAccept(answer ->
                        read.put(
                            key,
                            answer instanceof OperationResult.Ok ok
                                ? new WriteLedger.ReadBack.Found(ok.entry())
                                : new WriteLedger.ReadBack.Unreadable())))
            .toArray(CompletableFuture[]::new);
    CompletableFuture.allOf(reads).thenRunAsync(() -> readBack(keys, to, read, then), timer);
  }
}
