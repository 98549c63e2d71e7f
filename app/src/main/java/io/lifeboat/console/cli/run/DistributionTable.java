package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.scenario.RepeatedReport;
import io.lifeboat.cluster.scenario.Spread;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Shows the distribution of failovers, outages and unknown results across several runs. */
record DistributionTable(PrintWriter out, Messages messages) {
  private static final String NONE = "–";

  void print(RepeatedReport report) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "",
            messages.get(CliMsg.SPREAD_COUNT),
            messages.get(CliMsg.SPREAD_MEDIAN),
            messages.get(CliMsg.SPREAD_P90),
            messages.get(CliMsg.SPREAD_MAX)));
    rows.add(row(CliMsg.SPREAD_DETECTED, report.failovers(Failover::detectedMs)));
    rows.add(row(CliMsg.SPREAD_ELECTED, report.failovers(Failover::electedMs)));
    rows.add(row(CliMsg.SPREAD_FIRST_COMMIT, report.failovers(Failover::firstCommitMs)));
    rows.add(row(CliMsg.SPREAD_FIRST_SUCCESS, report.failovers(Failover::firstClientSuccessMs)));
    rows.add(row(CliMsg.SPREAD_UNAVAILABLE, report.unavailableMs()));
    rows.add(row(CliMsg.SPREAD_NOT_KNOWN, report.notKnownOperations()));
    Columns.formatTable(rows).forEach(out::println);
    out.println(messages.get(CliMsg.SPREAD_LEGEND));
    if (report.runs().getFirst().isSimulated()) {
      out.println(messages.get(CliMsg.TIME_SIMULATED));
    }
  }

  private List<String> row(CliMsg name, Spread spread) {
    return List.of(
        messages.get(name),
        String.valueOf(spread.count()),
        number(spread.median()),
        number(spread.p90()),
        number(spread.max()));
  }

  private String number(OptionalDouble value) {
    return value.isEmpty() ? NONE : messages.get(CliMsg.SPREAD_NUMBER, value.getAsDouble());
  }
}
