package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioReport;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.scenario.ScenarioRunners;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.check.FileChecker;
import io.lifeboat.console.cli.check.WrittenFile;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.EngineOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.FlushOptions;
import io.lifeboat.console.cli.common.HostingOptions;
import io.lifeboat.console.cli.common.InterruptHandler;
import io.lifeboat.console.cli.common.Logging;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.Range;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.TimeOption;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.WriteProbe;
import io.lifeboat.console.cli.policy.ToleranceOptions;
import io.lifeboat.console.cli.run.RecordedRun.Verbosity;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Runs a scenario and reports events as they happen, then the figures and the verdict. It can also
 * run the scenario several times and compare the runs.
 */
@Command(
    description = "${cli.run-about}",
    exitCodeList = {"0:${cli.exit-holds}", "1:${cli.exit-broken}", "3:${cli.exit-not-known}"},
    footer = "${cli.run-footer}")
public final class RunCommand extends BaseCommand {
  private static final int MAX_REPEAT = 1_000;

  private final ScenarioRunner runner;

  @Parameters(paramLabel = "SCENARIO", description = "${cli.parameter-scenario}")
  private String scenarioArgument = "";

  @Option(names = "--check", arity = "0", description = "${cli.option-check}")
  private boolean check;

  @Mixin private final EngineOptions engine = new EngineOptions();

  @Mixin private final HostingOptions hosting = new HostingOptions();

  @Option(names = "--tolerance", paramLabel = "LEVEL", description = "${cli.option-run-tolerance}")
  private @Nullable ToleranceLevel tolerance;

  @Option(names = "--data", paramLabel = "DIR", description = "${cli.option-data}")
  private @Nullable String data;

  @Mixin private final FlushOptions flush = new FlushOptions();

  @Option(names = "--report", paramLabel = "FILE", description = "${cli.option-report}")
  private @Nullable String reportName;

  @Option(names = "--seed", paramLabel = "N", description = "${cli.option-run-seed}")
  private long seed = anySeed();

  @Option(names = "--time", paramLabel = "KIND", description = "${cli.option-time}")
  private TimeMode time = TimeMode.REAL;

  @Option(names = "--repeat", paramLabel = "N", description = "${cli.option-repeat}")
  @Range(min = 1, max = MAX_REPEAT)
  private int times = 1;

  @Option(names = "--history", paramLabel = "FILE", description = "${cli.option-history}")
  private @Nullable String historyName;

  @Option(names = "--verbose", arity = "0", description = "${cli.option-run-verbose}")
  private boolean verbose;

  @Option(
      names = {"-q", "--quiet"},
      arity = "0",
      description = "${cli.option-run-quiet}")
  private boolean quiet;

  public RunCommand(CommandContext context) {
    super(context);
    this.runner =
        ScenarioRunners.create(
            config -> context.clusters().apply(config.withTime(time)), context.limits());
  }

  @Override
  protected List<Text> helpArguments() {
    return List.of(Text.of(CliMsg.OPTION_REPEAT, MAX_REPEAT));
  }

  @Override
  protected boolean ignores(String option) {
    return check && option.equals("--repeat");
  }

  @Override
  protected int run() throws UserErrorException, BadScenarioException {
    if (quiet && verbose) {
      throw new UserErrorException(CliMsg.MISTAKE_ONE_INPUT, "--quiet, --verbose");
    }

    Logging.applyVerbosity(verbose);
    EngineKind askedEngine = engine.asked();
    FileChecker.Options options =
        written -> {
          Scenario applied = ScenarioFinder.apply(written, hosting, data, askedEngine, tolerance);
          TimeOption.require(time, applied.engine(), applied.hosting().placement(), data != null);
          return applied.withFlushOnCommit(flush.flushes(data != null, written.flushOnCommit()));
        };
    WrittenFile file = ScenarioFinder.find(scenarioArgument);
    FileChecker checker = new FileChecker(terminal, messages);
    if (check) {
      return checker.report(file, FileKind.SCENARIO, options);
    }
    Scenario scenario = ScenarioFinder.load(file, options);
    checker.warn(file, FileKind.SCENARIO, options);
    Path directory = data == null ? null : WriteProbe.requireFolder(data);
    List<Path> used = new ArrayList<>(ScenarioFinder.files(scenarioArgument));
    String history = resolveHistoryFile(used);
    ReportFile report = ReportFile.of(reportName, OutputKind.JSON_REPORT, used, terminal);
    PrintWriter console = report.console();
    if (!quiet) {
      printHeadline(console, scenario);
    }
    try {
      return InterruptHandler.runInterruptibly(() ->
          times == 1
              ? runOnce(
                  scenario,
                  ToleranceOptions.config(scenario, seed).withDataDirectory(directory),
                  history,
                  report)
              : new RepeatedRun(runner, directory, report, messages.forSystem(scenario.system()))
                  .run(scenario, seed, times, verbosity(), history));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
  }

  /**
   * Resolves the history files before the first run.
   *
   * @param used files that must not be overwritten; the history files are added
   */
  private @Nullable String resolveHistoryFile(List<Path> used) throws UserErrorException {
    if (historyName == null) {
      return null;
    }
    String file = PathArgument.of(historyName).toString();
    List<Path> inputs = List.copyOf(used);
    for (int i = 0; i < times; i++) {
      String each = times == 1 ? file : RepeatedRun.withSeedSuffix(file, seed + i);
      used.add(ReportFile.require(each, OutputKind.RECORDING, inputs));
    }
    return file;
  }

  private int runOnce(
      Scenario scenario, ClusterConfig config, @Nullable String history, ReportFile report)
      throws InterruptedException, UserErrorException {
    PrintWriter console = report.console();
    RecordedRun run =
        new RecordedRun(verbosity(), console, messages, history, config.dataDirectory());
    ScenarioReport result;
    try {
      result = run.run(runner, scenario, config);
    } catch (InterruptedException e) {
      // After Ctrl+C, the process exits as soon as this method has ended.
      console.println(messages.get(CliMsg.RUN_INTERRUPTED));
      run.printHistoryLocation();
      console.flush();
      throw e;
    }
    new RunTable(console, messages.forEngine(scenario.engine()).forSystem(scenario.system()))
        .print(result);
    run.printHistoryLocation();
    report.finish(result.toJson(), messages);
    return ExitCode.of(result.verdict());
  }

  private Verbosity verbosity() {
    if (quiet) {
      return Verbosity.NOTHING;
    }
    if (verbose) {
      return Verbosity.EVERYTHING;
    }
    return terminal.isInteractive() ? Verbosity.SHORT_STARTUP : Verbosity.OCCURRENCES;
  }

  private void printHeadline(PrintWriter console, Scenario scenario) {
    String sentence = ScenariosCommand.describe(scenario, messages);
    console.println(
        sentence.isEmpty()
            ? scenario.name()
            : messages.get(CliMsg.RUN_HEADLINE, scenario.name(), sentence));
    console.println(
        messages.get(
            CliMsg.RUN_SETTINGS,
            scenario.nodes(),
            scenario.electionTimeoutMs(),
            scenario.heartbeatMs(),
            times == 1
                ? String.valueOf(seed)
                : messages.get(
                    CliMsg.RUN_SEEDS, String.valueOf(seed), String.valueOf(seed + times - 1))));
    if (time == TimeMode.SIMULATED) {
      console.println(messages.get(CliMsg.TIME_SIMULATED));
    }
    console.println();
  }
}
