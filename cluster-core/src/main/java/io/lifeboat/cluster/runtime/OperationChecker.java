package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.checker.linearizability.CheckLimits;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityFacts;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityMonitor;
import io.lifeboat.cluster.checker.linearizability.StartingValue;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.workload.OperationRecorder;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Reports client operations as facts, and checks on a separate thread whether they are
 * linearizable. At most {@value #MAX_WAITING} reports may wait. If checking is slower than the
 * operations, it stops, and the verdict is not known.
 */
final class OperationChecker implements AutoCloseable {
  private static final String OBSERVER = NodeId.CLIENT.value();
  private static final int MAX_WAITING = 30;

  /** Generous limits, because a busy processor alone must not make the verdict unknown. */
  static final CheckLimits LIMITS =
      new CheckLimits(LinearizabilityMonitor.LIVE.configurations(), Duration.ofSeconds(10));

  private final FactSink facts;
  private final OperationRecorder recorder;
  private final SerialExecutor thread;
  private final AtomicInteger waiting = new AtomicInteger();

  private final AtomicLong notFollowed = new AtomicLong();
  private volatile boolean fellBehind;

  // Confined to the thread.
  private final LinearizabilityMonitor monitor =
      new LinearizabilityMonitor(LIMITS, StartingValue.ABSENT);
  private long untilMicros;
  private Fact.@Nullable OperationsJudged last;

  OperationChecker(Environment environment, FactSink facts, OperationRecorder recorder) {
    this.facts = facts;
    this.recorder = recorder;
    this.thread = environment.newExecutor("operation-judge");
  }

  /** Reports the operations that have ended since the last call. Call it about once a second. */
  void report() {
    recorder.drainCompleted().forEach(this::report);
  }

  private void report(Fact.OperationHistory history) {
    facts.offer(OBSERVER, history);
    notFollowed.addAndGet(history.notFollowed());
    if (waiting.get() >= MAX_WAITING) {
      fellBehind = true;
      return;
    }
    waiting.incrementAndGet();
    boolean followsGap = fellBehind;
    trySubmit(() -> {
      if (!followsGap) {
        monitor.add(history.operations(), history.completeUntilMicros());
        untilMicros = history.completeUntilMicros();
      }
      if (waiting.decrementAndGet() == 0) {
        publishVerdict();
      }
    });
  }

  /** Submits a task; false, without running it, when the cluster is closing. */
  private boolean trySubmit(Runnable task) {
    try {
      thread.execute(task);
      return true;
    } catch (RejectedExecutionException closing) {
      return false;
    }
  }

  /** The first contradiction is reported once and stays for the run. */
  private void publishVerdict() {
    boolean isBroken = last != null && last.conflict() != null;
    if (!isBroken) {
      last = currentVerdict();
      facts.offer(OBSERVER, last);
    }
  }

  private Fact.OperationsJudged currentVerdict() {
    return LinearizabilityFacts.asFact(
        monitor.result(), notFollowed.get(), fellBehind, untilMicros);
  }

  /** Checks all operations that have ended. */
  CompletableFuture<Fact.OperationsJudged> checkAll() {
    report();
    CompletableFuture<Fact.OperationsJudged> result = new CompletableFuture<>();
    if (!trySubmit(() -> result.complete(currentVerdict()))) {
      result.completeExceptionally(new IllegalStateException("the cluster is closing"));
    }
    return result;
  }

  /** Reports the remaining operations without checking them, so that a recording is complete. */
  @Override
  public void close() {
    recorder.drainRemaining().forEach(rest -> facts.offer(OBSERVER, rest));
    thread.shutdownNow();
  }
}
