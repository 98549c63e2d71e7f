package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.checker.linearizability.JudgedOperations;
import io.lifeboat.cluster.checker.linearizability.JudgingLimits;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityMonitor;
import io.lifeboat.cluster.checker.linearizability.StartingValue;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.workload.OperationRecorder;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Reports client operations as facts, and checks on a separate thread whether they are
 * linearizable. At most {@value #WAITING} reports may wait. If checking is slower than the
 * operations, it stops, and the verdict is not known.
 */
final class OperationJudge implements AutoCloseable {
  private static final String OBSERVER = NodeId.CLIENT.value();
  private static final int WAITING = 30;

  /** Generous limits, because a busy processor alone must not make the verdict unknown. */
  static final JudgingLimits LIMITS =
      new JudgingLimits(LinearizabilityMonitor.LIVE.configurations(), Duration.ofSeconds(10));

  private final FactSink facts;
  private final OperationRecorder recorder;
  private final ExecutorService thread;
  private final AtomicInteger waiting = new AtomicInteger();

  // Confined to the thread.
  private final LinearizabilityMonitor monitor =
      new LinearizabilityMonitor(LIMITS, StartingValue.ABSENT);
  private long notFollowed;
  private long untilMicros;
  private boolean fellBehind;
  private Fact.@Nullable OperationsJudged last;

  OperationJudge(FactSink facts, OperationRecorder recorder) {
    this.facts = facts;
    this.recorder = recorder;
    this.thread =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("operation-judge").daemon(true).factory());
  }

  /** Reports the operations that have ended since the last call. Call it about once a second. */
  void report() {
    recorder.next().forEach(this::report);
  }

  private void report(Fact.OperationHistory history) {
    facts.offer(OBSERVER, history);
    boolean hasRoom = waiting.incrementAndGet() <= WAITING;
    run(
        () -> {
          fellBehind |= !hasRoom;
          take(history);
          if (waiting.decrementAndGet() == 0) {
            tell();
          }
        });
  }

  /** Submits a task; false, without running it, when the cluster is closing. */
  private boolean run(Runnable task) {
    try {
      thread.execute(task);
      return true;
    } catch (RejectedExecutionException closing) {
      return false;
    }
  }

  private void take(Fact.OperationHistory history) {
    notFollowed += history.notFollowed();
    if (!fellBehind) {
      monitor.add(history.operations(), history.completeUntilMicros());
      untilMicros = history.completeUntilMicros();
    }
  }

  /** The first contradiction is reported once and stays for the run. */
  private void tell() {
    boolean isBroken = last != null && last.conflict() != null;
    if (!isBroken) {
      last = judged();
      facts.offer(OBSERVER, last);
    }
  }

  private Fact.OperationsJudged judged() {
    return JudgedOperations.asFact(monitor.result(), notFollowed, fellBehind, untilMicros);
  }

  /** Checks all operations that have ended. */
  CompletableFuture<Fact.OperationsJudged> judgeAll() {
    report();
    CompletableFuture<Fact.OperationsJudged> result = new CompletableFuture<>();
    if (!run(() -> result.complete(judged()))) {
      result.completeExceptionally(new IllegalStateException("the cluster is closing"));
    }
    return result;
  }

  /** Reports the remaining operations without checking them, so that a recording is complete. */
  @Override
  public void close() {
    recorder.last().forEach(rest -> facts.offer(OBSERVER, rest));
    thread.shutdownNow();
  }
}
