package io.lifeboat.console.cli.bench;

import io.lifeboat.console.application.diagnostics.bench.ConsoleCost;
import io.lifeboat.console.application.diagnostics.bench.CpuGroup;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Prints the console's resource use: one line for each panel and three for the whole run. */
record CostTable(Messages messages) {
  private static final double MS_PER_SECOND = 1_000;
  private static final double PERCENT = 100;

  List<String> lines(ConsoleCost cost) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        Stream.of(
                BenchMsg.HEAD_WINDOW,
                BenchMsg.HEAD_CORE,
                BenchMsg.HEAD_RENDERER,
                BenchMsg.HEAD_SCENE,
                BenchMsg.HEAD_CONSOLE,
                BenchMsg.HEAD_CLUSTER,
                BenchMsg.HEAD_MACHINE,
                BenchMsg.HEAD_PULSES,
                BenchMsg.HEAD_RESIDENT)
            .map(messages::get)
            .toList());
    cost.rows().forEach(row -> rows.add(cells(row)));
    List<String> lines = new ArrayList<>(Columns.formatTable(rows));
    lines.add("");
    lines.add(
        messages.get(BenchMsg.START, cost.windowMs() / MS_PER_SECOND, cost.firstCoreSeconds()));
    lines.add(messages.get(BenchMsg.UNCAUSED, cost.elections(), cost.alarms()));
    if (cost.load() >= 0) {
      lines.add(messages.get(BenchMsg.LOAD, cost.load()));
    }
    return lines;
  }

  private List<String> cells(ConsoleCost.Row row) {
    List<String> cells = new ArrayList<>();
    cells.add(
        switch (row.id()) {
          case ConsoleCost.MINIMISED -> messages.get(BenchMsg.MINIMISED);
          case ConsoleCost.OVERLOADED -> messages.get(BenchMsg.OVERLOADED);
          default -> row.name();
        });
    cells.add(percent(row.cores()));
    for (CpuGroup group : CpuGroup.values()) {
      cells.add(percent(row.shares().getOrDefault(group, 0.0)));
    }
    cells.add(messages.get(BenchMsg.COUNT, row.pulses()));
    Long resident = row.residentMib();
    cells.add(resident == null ? messages.get(BenchMsg.NOT_KNOWN) : String.valueOf(resident));
    return cells;
  }

  private String percent(double share) {
    return messages.get(BenchMsg.PERCENT, share * PERCENT);
  }
}
