package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityFacts;
import io.lifeboat.cluster.checker.linearizability.LinearizabilityMonitor;
import io.lifeboat.cluster.checker.linearizability.StartingValue;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.workload.OperationRecorder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What following and judging the operations of clients costs, without a cluster around it. */
@Tag("bench")
class OperationJudgeCostTest {
  private static final int MINUTES = 30;
  private static final long TICK_MICROS = 1_000_000;

  private final Random random = new Random(1);
  private final Map<String, Versioned> store = new HashMap<>();
  private long now;
  private long written;
  private long bytes;

  @Test
  void measuresJudgingCostUnderDefaultLoad() throws IOException {
    WorkloadSettings load = WorkloadSettings.DEFAULT;
    OperationRecorder recorder = new OperationRecorder(() -> ++now, "k", true);
    LinearizabilityMonitor monitor =
        new LinearizabilityMonitor(LinearizabilityMonitor.LIVE, StartingValue.ABSENT);
    long startedNanos = cpuNanos();
    for (int second = 1; second <= MINUTES * 60; second++) {
      for (int i = 0; i < load.operationsPerSecond(); i++) {
        operation(recorder, load);
      }
      now = second * TICK_MICROS;
      recorder.drainCompleted().forEach(fact -> report(fact, monitor));
    }
    double share = (cpuNanos() - startedNanos) / (MINUTES * 60 * 1e9);

    assertThat(monitor.result().verdict()).isEqualTo(Verdict.HOLDS);
    Files.writeString(
        Path.of("target", "operation-judge-cost.md"),
        String.format(
            Locale.ROOT,
            "%d operations a second for %d minutes: %.3f %% of one processor, %.1f kB/s recorded%n",
            load.operationsPerSecond(),
            MINUTES,
            share * 100,
            bytes / (MINUTES * 60 * 1e3)));
    assertThat(share).isLessThan(0.02);
  }

  private void operation(OperationRecorder recorder, WorkloadSettings load) {
    String key = "k" + random.nextInt(load.keys());
    Versioned before = store.get(key);
    if (random.nextInt(100) < load.writePercent()) {
      String number = Long.toString(++written);
      String value = number + ".".repeat(load.valueBytes() - number.length());
      Versioned after = new Versioned(value, written, before == null ? 1 : before.revision() + 1);
      OperationRecorder.Call call = recorder.recordCall("client", new Operation.Put(key, value));
      store.put(key, after);
      call.complete(ok(after));
    } else {
      recorder.recordCall("client", new Operation.Get(key)).complete(ok(before));
    }
  }

  private static OperationResult ok(@Nullable Versioned entry) {
    return new OperationResult.Ok(entry, NodeId.of(1), 1);
  }

  private void report(Fact.OperationHistory history, LinearizabilityMonitor monitor) {
    bytes += line(history);
    monitor.add(history.operations(), history.completeUntilMicros());
    bytes += line(LinearizabilityFacts.asFact(monitor.result(), 0, false, now));
  }

  private static int line(Fact fact) {
    return FactJson.toLine(new FactRecord(1, 1, "client", null, fact)).length();
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
