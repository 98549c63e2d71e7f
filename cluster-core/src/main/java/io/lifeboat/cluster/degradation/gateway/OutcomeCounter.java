package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** Counts how operations ended, in each period and since the start. Not thread-safe. */
final class OutcomeCounter {
  private static final long HIGHEST_MICROS = 120_000_000L;

  /** Each report of unanswered operations is an event, and a retry storm would bury all others. */
  private static final long STORM_REPORT_MS = 5_000;

  private final Recorder latencies = new Recorder(1, HIGHEST_MICROS, 2);
  private @Nullable Histogram reused;
  private long acknowledgedReads;
  private long acknowledgedWrites;
  private long refused;
  private long failed;
  private long notKnown;
  private Fact.ClientTally earlierPeriods = new Fact.ClientTally(0, 0, 0, 0);

  /**
   * Grouped by the highest term whose leader had acknowledged a write when the operations started.
   */
  private final Map<Long, Unanswered> unanswered = new TreeMap<>();

  private boolean idleReported;
  private long unreportedMs;

  void record(
      Operation operation,
      OperationResult result,
      long startMicros,
      long endMicros,
      long servedTerm) {
    switch (result) {
      case OperationResult.Ok _ when operation.isWrite() -> acknowledgedWrites++;
      case OperationResult.Ok _, OperationResult.Stale _ -> acknowledgedReads++;
      case OperationResult.Fail fail when Gateway.isRefusal(fail) -> refused++;
      case OperationResult.Fail _ -> failed++;
      case OperationResult.NotKnown _ -> {
        notKnown++;
        unanswered.merge(servedTerm, new Unanswered(1, startMicros, startMicros), Unanswered::plus);
      }
    }
    if (result.isServed()) {
      latencies.recordValue(Math.clamp(endMicros - startMicros, 1, HIGHEST_MICROS));
    }
  }

  Fact.ClientTally currentTally() {
    return new Fact.ClientTally(
        earlierPeriods.acknowledged() + acknowledgedReads + acknowledgedWrites,
        earlierPeriods.refused() + refused,
        earlierPeriods.failed() + failed,
        earlierPeriods.notKnown() + notKnown);
  }

  /** Ends a period. */
  void report(long periodMs, int inFlight, boolean isImpatient, Consumer<Fact> facts) {
    boolean idle =
        acknowledgedReads + acknowledgedWrites + refused + failed + notKnown + inFlight == 0;
    if (idle && idleReported) {
      return;
    }
    idleReported = idle;
    Histogram interval = latencies.getIntervalHistogram(reused);
    reused = interval;
    facts.accept(
        new Fact.ClientOperations(
            periodMs,
            acknowledgedReads,
            acknowledgedWrites,
            refused,
            failed,
            notKnown,
            inFlight,
            interval.getTotalCount() == 0 ? 0 : interval.getValueAtPercentile(50),
            interval.getTotalCount() == 0 ? 0 : interval.getValueAtPercentile(99),
            interval.getTotalCount() == 0 ? 0 : interval.getMaxValue()));
    earlierPeriods = currentTally();
    facts.accept(earlierPeriods);
    unreportedMs += periodMs;
    if (!isImpatient || notKnown == 0 || unreportedMs >= STORM_REPORT_MS) {
      reportUnanswered(facts);
    }
    acknowledgedReads = 0;
    acknowledgedWrites = 0;
    refused = 0;
    failed = 0;
    notKnown = 0;
  }

  private void reportUnanswered(Consumer<Fact> facts) {
    unanswered.values().forEach(group -> facts.accept(group.asFact()));
    unanswered.clear();
    unreportedMs = 0;
  }

  /** Operations without an answer that started under one leader, or while there was none. */
  private record Unanswered(long count, long firstStartedMicros, long lastStartedMicros) {
    Unanswered plus(Unanswered other) {
      return new Unanswered(
          count + other.count,
          Math.min(firstStartedMicros, other.firstStartedMicros),
          Math.max(lastStartedMicros, other.lastStartedMicros));
    }

    Fact asFact() {
      return new Fact.OperationsNotKnown(count, firstStartedMicros, lastStartedMicros);
    }
  }
}
