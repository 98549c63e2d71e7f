package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.Algorithm;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Time and memory of five nodes at a tenth of the quota and at all of it. */
@Tag("bench")
@Timeout(1_800)
class FullStoreCostTest {
  private static final Logger LOG = LoggerFactory.getLogger(FullStoreCostTest.class);
  private static final int VALUE_BYTES = Integer.getInteger("store.valueBytes", 60_000);

  private record Cost(double seconds, long peakMib) {}

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void costsGrowInProportionToTheData(Algorithm algorithm) {
    measure(algorithm, 10); // warms up
    Map<String, Cost> tenth = measure(algorithm, 10);
    Map<String, Cost> all = measure(algorithm, 1);

    LOG.warn("{} at a tenth: {}", algorithm, tenth);
    LOG.warn("{} at the quota: {}", algorithm, all);
    tenth.forEach((step, small) -> {
      Cost large = Objects.requireNonNull(all.get(step));
      assertThat(large.seconds / small.seconds).as(step).isLessThan(20);
      assertThat((double) large.peakMib / small.peakMib).as(step).isLessThan(20);
    });
  }

  /** Collections distort the time, so the memory is measured in a second cluster. */
  private static Map<String, Cost> measure(Algorithm algorithm, int share) {
    Map<String, Long> nanos = run(algorithm, share, FullStoreCostTest::nanosOf);
    long idle = liveBytes();
    Map<String, Long> peaks = run(algorithm, share, FullStoreCostTest::peakBytesOf);
    Map<String, Cost> costs = new LinkedHashMap<>();
    nanos.forEach((step, time) ->
        costs.put(
            step, new Cost(time / 1_000_000 / 1e3, (peaks.getOrDefault(step, 0L) - idle) >> 20)));
    return costs;
  }

  private static Map<String, Long> run(
      Algorithm algorithm, int share, ToLongFunction<Runnable> meter) {
    ClusterConfig config = ClusterConfig.defaults(7).withAlgorithm(algorithm);
    try (Driven run = new Driven(config)) {
      Import items = new Import(run, VALUE_BYTES);
      long bytes = Import.quotaBytes(run) / share;
      Map<String, Long> figures = new LinkedHashMap<>();
      figures.put("import", meter.applyAsLong(() -> items.fill(bytes)));
      figures.put("backup", meter.applyAsLong(() -> run.eventually(OperatorCommand.BackUp::new)));
      figures.put(
          "restore",
          meter.applyAsLong(
              () -> run.eventually(() -> new OperatorCommand.RestoreBackup("latest", true))));
      return figures;
    }
  }

  private static long nanosOf(Runnable step) {
    long began = System.nanoTime();
    step.run();
    return System.nanoTime() - began;
  }

  private static long peakBytesOf(Runnable step) {
    LongAccumulator peak = new LongAccumulator(Math::max, 0);
    try (ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor()) {
      var _ =
          sampler.scheduleWithFixedDelay(
              () -> peak.accumulate(liveBytes()), 0, 500, TimeUnit.MILLISECONDS);
      step.run();
    }
    return Math.max(peak.get(), liveBytes());
  }

  private static long liveBytes() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed();
  }
}
