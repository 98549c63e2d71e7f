package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.scenario.ComparedRun;
import io.lifeboat.cluster.scenario.ComparisonReport;
import io.lifeboat.console.application.scenario.comparison.ComparisonMetric;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults;
import io.lifeboat.console.application.scenario.comparison.ComparisonSummary;
import io.lifeboat.console.application.scenario.comparison.RingTimeline;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Prints several runs side by side, one per column. A dash marks a figure that was not measured.
 */
record ComparisonTable(PrintWriter out, Messages messages) {
  private static final String NONE = "–";

  void print(ComparisonReport report) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(row("", report, run -> run.variant().name()));
    ComparisonResults results = ComparisonResults.of(report);
    for (ComparisonMetric metric : results.figures()) {
      rows.add(row(messages.get(metric.message()), report, run -> number(metric.of(run))));
    }
    rows.add(
        row(
            messages.get(CliMsg.COMPARE_VERDICT),
            report,
            run -> messages.get(RunTable.label(run.report().verdict()))));
    Columns.formatTable(rows).forEach(out::println);
    out.println();
    ComparisonSummary.of(results).map(messages::format).ifPresent(out::println);
    results.rings().stream()
        .map(RingTimeline::eligibilityRule)
        .distinct()
        .forEach(rule -> out.println(messages.get(rule)));
    String policy = report.policy();
    if (policy != null) {
      out.println(messages.get(CliMsg.COMPARE_POLICY, policy));
    }
    out.println(messages.get(CliMsg.COMPARE_LEGEND, String.valueOf(report.seed())));
    if (report.isSimulated()) {
      out.println(messages.get(CliMsg.TIME_SIMULATED));
    }
    for (ComparedRun run : report.runs()) {
      String obstacle = run.report().obstacle();
      if (obstacle != null) {
        out.println(run.variant().name() + ": " + obstacle);
      }
    }
    out.flush();
  }

  private static List<String> row(
      String name, ComparisonReport report, Function<ComparedRun, String> cell) {
    List<String> row = new ArrayList<>(List.of(name));
    report.runs().forEach(run -> row.add(cell.apply(run)));
    return row;
  }

  private String number(@Nullable Number value) {
    return value == null ? NONE : messages.get(CliMsg.COMPARE_NUMBER, value);
  }
}
