package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.AlgorithmOption;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.DataOption;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.HostingOptions;
import io.lifeboat.console.cli.common.Logging;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserMistakeException;
import io.lifeboat.console.cli.policy.ToleranceOptions;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Defines {@code run}, {@code compare} and {@code scenarios}. */
public final class RunCommands {
  private final Grammar grammar;
  private final Terminal terminal;
  private final Messages messages;
  private final ScenarioRunner runner;

  public RunCommands(Grammar grammar, Terminal terminal, Messages messages, ScenarioRunner runner) {
    this.grammar = grammar;
    this.terminal = terminal;
    this.messages = messages;
    this.runner = runner;
  }

  public CommandSpec run() {
    CommandSpec command = grammar.command("run", CliMsg.RUN_ABOUT, parsed -> run(parsed));
    grammar.parameter(command, "SCENARIO", CliMsg.PARAMETER_SCENARIO);
    grammar.flag(command, RunCommand.CHECK, CliMsg.OPTION_CHECK);
    AlgorithmOption.addTo(command, grammar);
    HostingOptions.addTo(command, grammar);
    grammar.value(command, ToleranceOptions.OPTION, "LEVEL", CliMsg.OPTION_RUN_TOLERANCE);
    grammar.value(command, DataOption.OPTION, "DIR", CliMsg.OPTION_DATA);
    grammar.value(command, Grammar.REPORT, "FILE", CliMsg.OPTION_REPORT);
    grammar.value(command, Grammar.SEED, "N", CliMsg.OPTION_RUN_SEED);
    grammar.value(
        command,
        RunCommand.REPEAT,
        "N",
        CliMsg.OPTION_REPEAT,
        String.valueOf(RunCommand.MAX_REPEAT));
    grammar.value(command, RunCommand.HISTORY, "FILE", CliMsg.OPTION_HISTORY);
    grammar.flag(command, Grammar.VERBOSE, CliMsg.OPTION_RUN_VERBOSE);
    grammar.common(command);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, CliMsg.EXIT_HOLDS),
        Map.entry(ExitCode.BROKEN, CliMsg.EXIT_BROKEN),
        Map.entry(ExitCode.USAGE, CliMsg.EXIT_USAGE),
        Map.entry(ExitCode.NOT_KNOWN, CliMsg.EXIT_NOT_KNOWN),
        Map.entry(ExitCode.UNEXPECTED, CliMsg.EXIT_UNEXPECTED));
    grammar.footer(command, CliMsg.RUN_FOOTER);
    return command;
  }

  private int run(ParseResult parsed) throws UserMistakeException, BadScenarioException {
    Grammar.language(parsed);
    Logging.verbosity(parsed);
    long seed = Grammar.number(parsed, Grammar.SEED, Grammar.anySeed());
    return new RunCommand(runner, terminal, messages).run(parsed, seed);
  }

  public CommandSpec compare() {
    CommandSpec command =
        grammar.command("compare", CliMsg.COMPARE_ABOUT, parsed -> compare(parsed));
    grammar.parameter(command, "SCENARIO", CliMsg.PARAMETER_SCENARIO);
    grammar.value(command, CompareCommand.LEVELS, "LEVELS", CliMsg.OPTION_LEVELS);
    grammar.value(command, CompareCommand.STRATEGIES, "LIST", CliMsg.OPTION_STRATEGIES);
    grammar.value(command, CompareCommand.ALGORITHMS, "LIST", CliMsg.OPTION_ALGORITHMS);
    HostingOptions.addTo(command, grammar);
    grammar.value(command, ToleranceOptions.POLICY, "POLICY", CliMsg.OPTION_POLICY);
    grammar.value(command, Grammar.REPORT, "FILE", CliMsg.OPTION_REPORT);
    grammar.value(command, Grammar.SEED, "N", CliMsg.OPTION_RUN_SEED);
    grammar.common(command);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, CliMsg.EXIT_ENDED),
        Map.entry(ExitCode.USAGE, CliMsg.EXIT_USAGE),
        Map.entry(ExitCode.NOT_KNOWN, CliMsg.EXIT_NOT_KNOWN),
        Map.entry(ExitCode.UNEXPECTED, CliMsg.EXIT_UNEXPECTED));
    grammar.footer(command, CliMsg.COMPARE_FOOTER);
    return command;
  }

  private int compare(ParseResult parsed) throws UserMistakeException, BadScenarioException {
    Grammar.language(parsed);
    long seed = Grammar.number(parsed, Grammar.SEED, Grammar.anySeed());
    return new CompareCommand(runner, terminal, messages).run(parsed, seed);
  }

  public CommandSpec scenarios() {
    CommandSpec command =
        grammar.command(
            "scenarios",
            CliMsg.SCENARIOS_ABOUT,
            parsed -> {
              Grammar.language(parsed);
              return new ScenariosCommand(terminal, messages).run();
            });
    grammar.common(command);
    return command;
  }
}
