package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioReport;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.DataOption;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.GivenPath;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.Interruption;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserMistakeException;
import io.lifeboat.console.cli.policy.ToleranceOptions;
import io.lifeboat.console.cli.run.RecordedRun.Telling;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParseResult;

/**
 * Runs a scenario and reports events as they happen, then the figures and the verdict. It can also
 * run the scenario several times and compare the runs.
 */
final class RunCommand {
  static final String CHECK = "--check";
  static final String HISTORY = "--history";
  static final String REPEAT = "--repeat";
  static final int MAX_REPEAT = 1_000;

  private final ScenarioRunner runner;
  private final Terminal terminal;
  private final Messages messages;

  RunCommand(ScenarioRunner runner, Terminal terminal, Messages messages) {
    this.runner = runner;
    this.terminal = terminal;
    this.messages = messages;
  }

  int run(ParseResult parsed, long seed) throws UserMistakeException, BadScenarioException {
    String asked = parsed.matchedPositionalValue(0, "");
    Scenario scenario = ScenarioFinder.find(asked, parsed);
    if (Grammar.isSet(parsed, CHECK)) {
      return new ScenarioCheck(terminal, messages).run(asked, scenario);
    }
    String data = Grammar.text(parsed, DataOption.OPTION);
    Path directory = data == null ? null : GivenPath.of(data);
    int times = Grammar.number(parsed, REPEAT, 1, MAX_REPEAT, 1);
    boolean everything = Grammar.isSet(parsed, Grammar.VERBOSE);
    List<Path> used = new ArrayList<>(ScenarioFinder.files(asked));
    String history = history(Grammar.text(parsed, HISTORY), seed, times, used);
    ReportFile report =
        ReportFile.of(Grammar.text(parsed, Grammar.REPORT), OutputKind.JSON_REPORT, used, terminal);
    PrintWriter console = report.console();
    headline(console, scenario, seed, times);
    try {
      return Interruption.covered(
          () ->
              times == 1
                  ? once(
                      scenario,
                      ToleranceOptions.config(scenario, seed).withDataDirectory(directory),
                      everything,
                      history,
                      report)
                  : new RepeatedRun(runner, directory, report, messages)
                      .run(scenario, seed, times, everything, history));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      console.println(messages.get(CliMsg.RUN_INTERRUPTED));
      return ExitCode.INTERRUPTED;
    }
  }

  /**
   * Resolves the history files before the first run.
   *
   * @param used files that must not be overwritten; the history files are added
   */
  private static @Nullable String history(
      @Nullable String asked, long seed, int times, List<Path> used) throws UserMistakeException {
    if (asked == null) {
      return null;
    }
    String file = GivenPath.of(asked).toString();
    List<Path> inputs = List.copyOf(used);
    for (int i = 0; i < times; i++) {
      String each = times == 1 ? file : RepeatedRun.numbered(file, seed + i);
      used.add(ReportFile.require(each, OutputKind.RECORDING, inputs));
    }
    return file;
  }

  private int once(
      Scenario scenario,
      ClusterConfig config,
      boolean everything,
      @Nullable String history,
      ReportFile report)
      throws InterruptedException, UserMistakeException {
    PrintWriter console = report.console();
    Telling telling = everything ? Telling.EVERYTHING : Telling.OCCURRENCES;
    RecordedRun run = new RecordedRun(telling, console, messages, history);
    ScenarioReport result = run.run(runner, scenario, config);
    new RunTable(console, messages.about(scenario.algorithm())).print(result);
    run.tellHistory();
    report.finish(result.toJson(), messages);
    return ExitCode.of(result.verdict());
  }

  private void headline(PrintWriter console, Scenario scenario, long seed, int times) {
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
    console.println();
  }
}
