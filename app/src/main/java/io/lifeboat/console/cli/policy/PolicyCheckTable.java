package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.degradation.policy.PolicyReview;
import io.lifeboat.cluster.degradation.policy.PolicyWarning;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.policy.WarningTexts;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.cli.common.CliMsg;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Prints a policy's errors, warnings and decisions. Kinds, priorities and treatments are script
 * keywords and are not translated.
 */
record PolicyCheckTable(PrintWriter out, Messages messages) {
  private static final int SHORT_HASH = 12;
  private static final int FIRST = 18;
  private static final int OTHERS = 11;
  private static final KeysByName<PolicyFault.Kind> FAULTS =
      KeysByName.of(PolicyFault.Kind.class, CliMsg.class, "policy-fault-*");

  void print(PolicyReport report) {
    String what =
        messages.get(
            report.sound() ? CliMsg.POLICY_SOUND : CliMsg.POLICY_FAULTY, report.faults().size());
    if (!report.warnings().isEmpty()) {
      what = messages.get(PolicyMsg.CHECK_WARNINGS, what, report.warnings().size());
    }
    out.println(
        messages.get(
            CliMsg.POLICY_LINE,
            report.file(),
            what,
            report.bytes(),
            report.sha256().substring(0, SHORT_HASH)));
    report.tables().forEach(this::print);
    DecisionCost cost = report.cost();
    if (cost != null) {
      out.println();
      out.println(
          messages.get(
              CliMsg.POLICY_COST, cost.medianMicros(), cost.p99Micros(), cost.decisions()));
    }
  }

  void printProblems(String file, PolicySource source, PolicyReview review) {
    review.errors().forEach(error -> print(file, error.fault(), error.column()));
    for (PolicyWarning warning : review.warnings()) {
      out.println(
          place(file, warning.line(), warning.column())
              + ": "
              + messages.get(PolicyMsg.WARNING, WarningTexts.of(warning)));
      printSource(source.line(warning.line()).strip());
    }
    out.flush();
  }

  private void print(String file, PolicyFault fault, int column) {
    out.println(
        messages.get(
            CliMsg.POLICY_FAULT,
            place(file, fault.line(), column),
            messages.get(FAULTS.key(fault.kind())),
            PlainLine.of(fault.message())));
    printSource(fault.text());
  }

  private static String place(String file, int line, int column) {
    return file + (line > 0 ? ":" + line : "") + (column > 0 ? ":" + column : "");
  }

  private void printSource(String line) {
    if (!line.isEmpty()) {
      out.println("    " + PlainLine.of(line));
    }
  }

  private void print(String sample, Map<String, Map<String, String>> rows) {
    out.println();
    out.println(
        messages.get(
            switch (SampleHealth.valueOf(sample)) {
              case HEALTHY -> CliMsg.POLICY_IF_HEALTHY;
              case WITHOUT_QUORUM -> CliMsg.POLICY_IF_WITHOUT_QUORUM;
              case OVERLOADED -> PolicyMsg.CHECK_IF_OVERLOADED;
              default -> throw new IllegalArgumentException(sample);
            }));
    printRow("", Arrays.stream(RequestPriority.values()).map(Enum::name).toList());
    rows.forEach((kind, treatments) -> printRow(kind, List.copyOf(treatments.values())));
  }

  private void printRow(String first, List<String> others) {
    StringBuilder line = new StringBuilder("  ").append(Columns.padRight(first, FIRST));
    for (String other : others) {
      line.append(' ').append(Columns.padRight(other, OTHERS));
    }
    out.println(line.toString().stripTrailing());
  }
}
