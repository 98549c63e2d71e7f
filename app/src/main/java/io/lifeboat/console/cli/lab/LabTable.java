package io.lifeboat.console.cli.lab;

import io.lifeboat.cluster.detection.checksum.ErrorKind;
import io.lifeboat.cluster.detection.checksum.LabReport;
import io.lifeboat.cluster.detection.checksum.TheoreticalMissRate;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the laboratory's results as a table. */
record LabTable(PrintWriter out, Messages messages) {
  private static final String NONE = "–";
  private static final double PERCENT = 100;
  private static final double SMALL = 1e-4;
  private static final KeysByName<ErrorKind> ERRORS =
      KeysByName.of(ErrorKind.class, CliMsg.class, "error-*");
  private static final KeysByName<TheoreticalMissRate.Basis> BASES =
      KeysByName.of(TheoreticalMissRate.Basis.class, CliMsg.class, "ground-*");

  void print(LabReport report) {
    out.println(
        messages.get(
            CliMsg.LAB_HEADLINE,
            ERRORS.text(report.error(), report.burstBits()),
            report.inputBytes(),
            report.asked()));
    if (report.counted() < report.asked()) {
      out.println(
          report.counted() == 0
              ? messages.get(CliMsg.LAB_NONE)
              : messages.get(CliMsg.LAB_NOT_COUNTED, report.asked() - report.counted()));
    }
    out.println();
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            messages.get(CliMsg.LAB_ALGORITHM),
            messages.get(CliMsg.LAB_BITS),
            messages.get(CliMsg.LAB_MISSED),
            messages.get(CliMsg.LAB_MEASURED),
            messages.get(CliMsg.LAB_THEORY),
            messages.get(CliMsg.LAB_SPEED),
            messages.get(CliMsg.LAB_GROUND)));
    for (LabReport.Row row : report.rows()) {
      rows.add(row(row, report.counted()));
    }
    print(rows);
    out.println();
    out.println(messages.get(CliMsg.LAB_SPEED_NOTE));
    out.println(messages.get(CliMsg.LAB_SEED, String.valueOf(report.seed())));
  }

  private List<String> row(LabReport.Row row, long counted) {
    Double rate = row.theory().rate();
    return List.of(
        row.name(),
        String.valueOf(row.bits()),
        String.valueOf(row.missed()),
        counted == 0 ? NONE : formatRate(row.measuredRate()),
        rate == null ? NONE : formatRate(rate),
        String.format(Locale.ROOT, "%.2f", row.gbPerSecond()),
        messages.get(BASES.key(row.theory().ground()), row.theory().ground().source()));
  }

  /** Formats a rate as a percentage, or as a power of ten if it is too small. */
  private static String formatRate(double rate) {
    return rate > 0 && rate < SMALL
        ? String.format(Locale.ROOT, "%.1e", rate)
        : String.format(Locale.ROOT, "%.3f %%", rate * PERCENT);
  }

  private void print(List<List<String>> rows) {
    int last = rows.getFirst().size() - 1;
    Columns.formatTable(rows, column -> column > 0 && column < last)
        .forEach(line -> out.println(line.strip()));
  }
}
