package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.console.application.diagnostics.bench.ConsoleCost;
import io.lifeboat.console.application.diagnostics.bench.ProcessReading;
import io.lifeboat.console.application.diagnostics.bench.Sleeper;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.fx.FxThread;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javafx.stage.Stage;

/**
 * Measures an idle console's resource use: with the cluster in view, with each other panel, and
 * minimised. It ends with the Degradation page during an overload.
 */
public final class IdleBenchmark implements BenchmarkRunner.Benchmark {
  private static final Duration FIRST = Duration.ofSeconds(30);

  /** The time allowed after a panel change for loading classes and computing styles. */
  private static final Duration SETTLING = Duration.ofMillis(1_500);

  /** The cluster panel is measured this many times longer than the others. */
  private static final int MAIN_TIMES = 3;

  private final Duration each;
  private final Consumer<ConsoleCost> result;
  private final AtomicLong pulses = new AtomicLong();

  /**
   * Creates the benchmark.
   *
   * @param each how long each panel is measured
   * @param result receives the figures on another thread, before the window closes
   */
  public IdleBenchmark(Duration each, Consumer<ConsoleCost> result) {
    this.each = each;
    this.result = result;
  }

  @Override
  public void run(CompositionRoot console, Stage stage, Path recordings, Sleeper sleeper)
      throws InterruptedException {
    FxThread.later(() ->
        Objects.requireNonNull(console.window().scene())
            .addPostLayoutPulseListener(pulses::incrementAndGet));
    result.accept(measure(console, stage, sleeper));
  }

  private ConsoleCost measure(CompositionRoot console, Stage stage, Sleeper sleeper)
      throws InterruptedException {
    long windowMs =
        System.currentTimeMillis() - ManagementFactory.getRuntimeMXBean().getStartTime();
    ProcessReading start = ProcessReading.now();
    sleeper.sleep(FIRST);
    double first = ProcessReading.now().coreSecondsSince(start);
    List<ConsoleCost.Row> rows = new ArrayList<>();
    Map<String, String> panels = console.window().layout().pageNames();
    for (Map.Entry<String, String> panel : panels.entrySet()) {
      boolean main = rows.isEmpty();
      if (!main) {
        FxThread.later(
            () -> console.window().layout().selectPanels(Map.of("centre", panel.getKey())));
        sleeper.sleep(SETTLING);
      }
      rows.add(
          measureRow(
              panel.getKey(),
              panel.getValue(),
              main ? each.multipliedBy(MAIN_TIMES) : each,
              sleeper));
    }
    FxThread.later(() -> stage.setIconified(true));
    sleeper.sleep(SETTLING);
    rows.add(measureRow(ConsoleCost.MINIMISED, "", each, sleeper));
    ConsoleState end = console.store().latest();
    rows.add(measureOverload(console, stage, sleeper));
    return new ConsoleCost(
        windowMs,
        first,
        rows,
        end.alarms().recent(),
        Math.max(0, end.service().term() - 1),
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
  }

  private ConsoleCost.Row measureOverload(CompositionRoot console, Stage stage, Sleeper sleeper)
      throws InterruptedException {
    FxThread.later(() -> {
      stage.setIconified(false);
      console.window().layout().selectPanels(Map.of("centre", "traffic"));
    });
    console.cluster().submit(new Overload(Overload.DEFAULT_FACTOR, 0));
    sleeper.sleep(each); // until the policy has reacted, and the new paths are compiled
    return measureRow(ConsoleCost.OVERLOADED, "", each.multipliedBy(MAIN_TIMES), sleeper);
  }

  private ConsoleCost.Row measureRow(String id, String name, Duration time, Sleeper sleeper)
      throws InterruptedException {
    ProcessReading before = ProcessReading.now();
    long pulsesBefore = pulses.get();
    sleeper.sleep(time);
    ProcessReading after = ProcessReading.now();
    double seconds = (after.atNanos() - before.atNanos()) / 1e9;
    return new ConsoleCost.Row(
        id,
        name,
        after.coresSince(before),
        after.sharesSince(before),
        (pulses.get() - pulsesBefore) / seconds,
        ProcessReading.residentMib());
  }
}
