package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.account.AccountSummary;
import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.ScenarioReport;
import io.lifeboat.console.application.diagnostics.Versions;
import io.lifeboat.console.application.state.ClockState;
import io.lifeboat.console.application.state.narration.AccountFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.CliMsg;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/**
 * Prints a human-readable report: figures, checks and verdict. Evidence is printed as it appears in
 * the report.
 */
record RunTable(PrintWriter out, Messages messages) {
  private static final KeysByName<Verdict> VERDICTS =
      KeysByName.of(Verdict.class, CliMsg.class, "verdict-*");

  void print(ScenarioReport report) {
    String obstacle = report.obstacle();
    if (obstacle != null) {
      out.println(obstacle);
    }
    AccountSummary account = report.clients() == null ? null : report.clients().requests();
    if (account != null) {
      AccountFormatter.sentences(account).stream().map(messages::format).forEach(out::println);
    }
    printOperations(report.operations());
    out.println(
        report.unavailableMs() == null
            ? messages.get(CliMsg.FIGURES_UNAVAILABLE_NOT_KNOWN)
            : messages.get(
                CliMsg.FIGURES_UNAVAILABLE, report.unavailableMs(), report.durationMs()));
    printDigests(report.digests().agree(), report.digests().index());
    report.failovers().forEach(this::printFailover);
    ClockState.describeWait(report.clockWaitedMs()).map(messages::format).ifPresent(out::println);
    out.println();
    printChecks(report);
    out.println();
    String seed = String.valueOf(report.seed());
    out.println(
        report.isSimulated()
            ? messages.get(
                CliMsg.VERDICT_LINE_SIMULATED, label(report.verdict()), seed, Versions.lifeboat())
            : messages.get(CliMsg.VERDICT_LINE, label(report.verdict()), seed));
    out.flush();
  }

  private void printOperations(ScenarioReport.Operations operations) {
    Long lostWrites = operations.lostAcknowledged();
    Text lost =
        lostWrites == null
            ? Text.of(CliMsg.FIGURES_LOST_NOT_KNOWN)
            : Text.of(CliMsg.FIGURES_LOST, lostWrites);
    out.println(
        messages.get(
            CliMsg.FIGURES_OPERATIONS,
            operations.acknowledged(),
            operations.refused(),
            operations.failed(),
            operations.notKnown(),
            lost));
  }

  private void printDigests(@Nullable Boolean agree, @Nullable Long index) {
    if (agree == null || index == null) {
      out.println(messages.get(CliMsg.FIGURES_DIGESTS_NOT_KNOWN));
      return;
    }
    out.println(
        messages.get(agree ? CliMsg.FIGURES_DIGESTS_AGREE : CliMsg.FIGURES_DIGESTS_DIFFER, index));
  }

  private void printFailover(Failover failover) {
    NodeId leader = failover.leader();
    Text cause = Wording.of(failover.cause());
    out.println(
        leader == null
            ? messages.get(
                CliMsg.FIGURES_FAILOVER_OPEN,
                failover.number(),
                cause,
                failover.lost(),
                failover.lostTerm())
            : messages.get(
                leader.equals(failover.lost())
                    ? CliMsg.FIGURES_FAILOVER_SAME
                    : CliMsg.FIGURES_FAILOVER,
                failover.number(),
                cause,
                failover.lost(),
                failover.lostTerm(),
                leader,
                failover.term()));
    out.println(
        "    "
            + messages.get(
                CliMsg.FIGURES_FAILOVER_TIMES,
                formatMs(failover.detectedMs()),
                formatMs(failover.electedMs()),
                formatMs(failover.firstCommitMs()),
                formatMs(failover.firstClientSuccessMs())));
    printGap(failover.gap());
  }

  private void printGap(Failover.@Nullable Gap gap) {
    out.println(
        "    "
            + (gap == null
                ? messages.get(CliMsg.FIGURES_GAP_NOT_KNOWN)
                : messages.get(
                    CliMsg.FIGURES_GAP,
                    gap.acknowledged(),
                    gap.refused(),
                    gap.failed(),
                    gap.notKnown())));
  }

  private static Text formatMs(@Nullable Double duration) {
    return duration == null
        ? Text.of(CliMsg.FIGURES_NOT_OBSERVED)
        : Text.of(CliMsg.FIGURES_MS, duration);
  }

  private void printChecks(ScenarioReport report) {
    int wordWidth = 0;
    int nameWidth = 0;
    for (CheckResult check : report.checks()) {
      wordWidth = Math.max(wordWidth, Columns.width(messages.get(label(check.verdict()))));
      nameWidth = Math.max(nameWidth, Columns.width(check.name()));
    }
    out.println(messages.get(CliMsg.CHECKS_HEADING));
    for (CheckResult check : report.checks()) {
      out.println(
          "  "
              + Columns.padRight(messages.get(label(check.verdict())), wordWidth)
              + "  "
              + Columns.padRight(check.name(), nameWidth)
              + "  "
              + messages.nameNodesIn(check.evidence()));
    }
  }

  static MessageKey label(Verdict verdict) {
    return VERDICTS.key(verdict);
  }
}
