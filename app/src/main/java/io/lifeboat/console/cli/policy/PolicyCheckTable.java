package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Prints a policy's errors or decisions. Kinds, priorities and treatments are script keywords and
 * are not translated.
 */
public final class PolicyCheckTable {
  private static final int SHORT_HASH = 12;
  private static final int FIRST = 18;
  private static final int OTHERS = 11;
  private static final KeysByName<PolicyFault.Kind> FAULTS =
      KeysByName.of(PolicyFault.Kind.class, CliMsg.class, "policy-fault-*");

  private final PrintWriter out;
  private final Messages messages;

  public PolicyCheckTable(PrintWriter out, Messages messages) {
    this.out = out;
    this.messages = messages;
  }

  void print(PolicyCheck.Report report) {
    String what =
        messages.get(
            report.sound() ? CliMsg.POLICY_SOUND : CliMsg.POLICY_FAULTY, report.faults().size());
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

  public void print(String file, PolicyFault fault) {
    String place = fault.line() > 0 ? file + ":" + fault.line() : file;
    out.println(
        messages.get(
            CliMsg.POLICY_FAULT,
            place,
            messages.get(FAULTS.key(fault.kind())),
            PlainLine.of(fault.message())));
    if (!fault.text().isEmpty()) {
      out.println("    " + PlainLine.of(fault.text()));
    }
  }

  private void print(String sample, Map<String, Map<String, String>> rows) {
    out.println();
    out.println(
        messages.get(
            SampleHealth.valueOf(sample) == SampleHealth.HEALTHY
                ? CliMsg.POLICY_IF_HEALTHY
                : CliMsg.POLICY_IF_WITHOUT_QUORUM));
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
