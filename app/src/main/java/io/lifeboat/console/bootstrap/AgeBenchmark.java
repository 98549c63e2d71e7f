package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.console.application.diagnostics.bench.AgeingBenchmark;
import io.lifeboat.console.application.diagnostics.bench.AgeingMeasurement;
import io.lifeboat.console.application.diagnostics.bench.Sleeper;
import io.lifeboat.console.application.state.ConsoleState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ages the cluster of a console while its window is open. */
public final class AgeBenchmark implements BenchmarkRunner.Benchmark {
  private static final Logger log = LoggerFactory.getLogger(AgeBenchmark.class);
  private static final Duration POLL = Duration.ofMillis(100);

  private final AgeingBenchmark.Plan plan;
  private final Consumer<AgeingMeasurement> measured;
  private volatile @Nullable Path data;

  /** Creates the benchmark. Each step is passed on from another thread, as soon as it is done. */
  public AgeBenchmark(AgeingBenchmark.Plan plan, Consumer<AgeingMeasurement> measured) {
    this.plan = plan;
    this.measured = measured;
  }

  @Override
  public void run(CompositionRoot console, Stage stage, Path recordings, Sleeper sleeper)
      throws InterruptedException {
    while (console.store().latest().phase() != ConsoleState.Phase.RUNNING) {
      sleeper.sleep(POLL);
    }
    Cluster cluster = console.cluster();
    Path files = cluster.leaveData().orElseThrow();
    data = files;
    try {
      new AgeingBenchmark(
              cluster, () -> console.store().latest().failovers(), files, recordings, sleeper)
          .run(plan, measured);
    } catch (TimeoutException e) {
      log.warn("The benchmark ends early", e);
    }
  }

  @Override
  public void cleanUp() {
    Path files = data;
    if (files != null) {
      Session.deleteDirectory(files);
    }
  }
}
