package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.scenario.RepeatedReport;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioReport;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.policy.ToleranceOptions;
import io.lifeboat.console.cli.run.RecordedRun.Verbosity;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario repeatedly, each time with a new cluster and seed, so that any run can be
 * repeated alone. The report is valid after every run.
 */
final class RepeatedRun {
  private final ScenarioRunner runner;
  private final @Nullable Path dataDirectory;
  private final ReportFile report;
  private final PrintWriter console;
  private final Messages messages;
  private final List<ScenarioReport> runs = new ArrayList<>();

  /**
   * @param dataDirectory the directory that all runs continue with; null for a temporary one for
   *     each
   */
  RepeatedRun(
      ScenarioRunner runner, @Nullable Path dataDirectory, ReportFile report, Messages messages) {
    this.dataDirectory = dataDirectory;
    this.runner = runner;
    this.report = report;
    this.console = report.console();
    this.messages = messages;
  }

  /** Reports each run in one line, then compares them. Returns the exit code of the worst run. */
  int run(
      Scenario scenario, long firstSeed, int times, Verbosity verbosity, @Nullable String history)
      throws UserErrorException {
    report.writePartial(currentReport().toJson());
    try {
      for (int i = 0; i < times; i++) {
        runOne(scenario, firstSeed + i, times, verbosity, history);
      }
    } catch (InterruptedException e) {
      finish(times);
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
    finish(times);
    return ExitCode.of(currentReport().verdict());
  }

  private RepeatedReport currentReport() {
    return new RepeatedReport(runs);
  }

  private void runOne(
      Scenario scenario, long seed, int times, Verbosity verbosity, @Nullable String history)
      throws InterruptedException, UserErrorException {
    Verbosity telling = verbosity == Verbosity.EVERYTHING ? verbosity : Verbosity.NOTHING;
    String file = history == null ? null : withSeedSuffix(history, seed);
    RecordedRun run = new RecordedRun(telling, console, messages, file, dataDirectory);
    ScenarioReport result =
        run.run(
            runner,
            scenario,
            ToleranceOptions.config(scenario, seed).withDataDirectory(dataDirectory));
    runs.add(result);
    if (verbosity != Verbosity.NOTHING || result.verdict() != Verdict.HOLDS) {
      console.println(line(result, times));
    }
    result.checks().stream()
        .filter(check -> check.verdict() != Verdict.HOLDS)
        .forEach(check -> console.println("    " + evidence(check)));
    console.flush();
    report.writePartial(currentReport().toJson());
  }

  /** {@code facts.jsonl} becomes {@code facts-7.jsonl} for the run with seed 7. */
  static String withSeedSuffix(String file, long seed) {
    int name = Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1;
    String plain = Gzip.withoutSuffix(file);
    int dot = plain.lastIndexOf('.');
    int end = dot > name ? dot : plain.length();
    return file.substring(0, end) + "-" + seed + file.substring(end);
  }

  private String line(ScenarioReport result, int times) {
    return messages.get(
        CliMsg.REPEAT_LINE,
        runs.size(),
        times,
        String.valueOf(result.seed()),
        RunTable.label(result.verdict()),
        describeFailovers(result.failovers().stream().map(Failover::firstClientSuccessMs).toList()),
        describeDowntime(result.unavailableMs()),
        result.operations().notKnown());
  }

  /**
   * Describes the failovers of one run.
   *
   * @param failovers the time until the first client success of each, or null if none was observed
   */
  static Text describeFailovers(List<@Nullable Double> failovers) {
    if (failovers.isEmpty()) {
      return Text.of(CliMsg.REPEAT_NO_FAILOVER);
    }
    List<Text> successes =
        failovers.stream()
            .filter(Objects::nonNull)
            .map(ms -> Text.of(CliMsg.FIGURES_MS, ms))
            .toList();
    if (successes.size() == failovers.size()) {
      return Text.of(CliMsg.REPEAT_FAILOVERS, successes);
    }
    Text unobserved = Text.of(CliMsg.REPEAT_UNOBSERVED, failovers.size() - successes.size());
    return successes.isEmpty()
        ? unobserved
        : Text.of(CliMsg.REPEAT_PARTLY_OBSERVED, unobserved, successes);
  }

  private static Text describeDowntime(@Nullable Long ms) {
    return ms == null ? Text.of(CliMsg.REPEAT_NO_LOAD) : Text.of(CliMsg.REPEAT_UNAVAILABLE, ms);
  }

  private String evidence(CheckResult check) {
    return messages.get(RunTable.label(check.verdict()))
        + "  "
        + check.name()
        + "  "
        + messages.nameNodesIn(check.evidence());
  }

  private void finish(int times) throws UserErrorException {
    console.println();
    RepeatedReport result = currentReport();
    if (!runs.isEmpty()) {
      new DistributionTable(console, messages).print(result);
      console.println();
    }
    console.println(
        messages.get(
            runs.size() == times ? CliMsg.REPEAT_VERDICT : CliMsg.REPEAT_VERDICT_SO_FAR,
            RunTable.label(result.verdict()),
            count(Verdict.HOLDS),
            count(Verdict.BROKEN),
            count(Verdict.NOT_KNOWN),
            times));
    console.flush();
    report.finish(result.toJson(), messages);
  }

  private long count(Verdict verdict) {
    return runs.stream().filter(run -> run.verdict() == verdict).count();
  }
}
