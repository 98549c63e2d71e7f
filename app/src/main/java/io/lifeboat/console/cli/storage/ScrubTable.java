package io.lifeboat.console.cli.storage;

import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.CliMsg;
import java.io.PrintWriter;

/** Prints the result of a scan. */
record ScrubTable(PrintWriter out, Messages messages) {
  private static final double MB = 1e6;
  private static final double MS_PER_S = 1e3;
  private static final KeysByName<ScanVerdict> VERDICTS =
      KeysByName.of(ScanVerdict.class, CliMsg.class, "scrub-*");
  private static final KeysByName<FindingKind> FINDINGS =
      KeysByName.of(FindingKind.class, CliMsg.class, "finding-*");

  void print(String node, ScanResult result) {
    out.println(messages.get(CliMsg.SCRUB_NODE, node, VERDICTS.text(result.verdict())));
    if (result.verdict() != ScanVerdict.NO_JOURNAL) {
      printFigures(result);
    }
    result.findings().forEach(this::printFinding);
    if (result.totalFindings() > result.findings().size()) {
      printLine(CliMsg.SCRUB_MORE, result.totalFindings() - result.findings().size());
    }
  }

  private void printFigures(ScanResult result) {
    double seconds = result.durationMs() / MS_PER_S;
    printLine(
        CliMsg.SCRUB_FIGURES,
        result.records(),
        result.bytes() / MB,
        seconds,
        seconds > 0 ? result.bytes() / MB / MS_PER_S / seconds : 0);
    if (!result.segments().isEmpty()) {
      printLine(
          CliMsg.SCRUB_INDICES,
          result.firstIndex(),
          result.lastIndex(),
          result.segments().size(),
          result.readableIndex());
    }
    if (result.snapshotIndex() > 0) {
      printLine(CliMsg.SCRUB_SNAPSHOT, result.snapshotIndex());
    }
    if (!result.sealed()) {
      printLine(CliMsg.SCRUB_NOT_SEALED);
    }
  }

  private void printFinding(Finding finding) {
    Text what = FINDINGS.text(finding.kind());
    Long index = finding.index();
    printLine(
        CliMsg.FINDING_PLACE,
        index == null ? what : Text.of(CliMsg.FINDING_AT_INDEX, index, what),
        finding.file(),
        finding.offset(),
        finding.length());
    String stored = finding.stored();
    String computed = finding.computed();
    if (stored != null) {
      printLine(
          CliMsg.FINDING_VALUES, stored, computed == null || computed.isEmpty() ? "?" : computed);
    }
    if (finding.hidden() > 0) {
      printLine(CliMsg.FINDING_HIDDEN, finding.hidden());
    }
  }

  private void printLine(CliMsg key, Object... arguments) {
    String indent =
        switch (key) {
          case FINDING_VALUES, FINDING_HIDDEN -> "      ";
          case FINDING_PLACE -> "  ! ";
          default -> "    ";
        };
    out.println(indent + messages.get(key, arguments));
  }
}
