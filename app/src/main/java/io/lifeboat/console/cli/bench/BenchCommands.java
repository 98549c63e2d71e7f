package io.lifeboat.console.cli.bench;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.diagnostics.bench.ConsoleCost;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.JsonOutput;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserMistakeException;
import java.time.Duration;
import java.util.Map;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Defines {@code bench}, which measures the console's resource use. */
public final class BenchCommands {
  private static final String SECONDS = "--seconds";
  private static final int DEFAULT_SECONDS = 5;
  private static final int MOST_SECONDS = 600;

  /** Covers the first half minute and the time to switch panels. */
  private static final int FIXED_SECONDS = 47;

  /** The cluster's panel counts for three, then come nine others and the minimised window. */
  private static final int MEASURED = 13;

  private final Grammar grammar;
  private final Terminal terminal;
  private final Messages messages;
  private final ToIntFunction<ConsoleOptions> opener;

  /**
   * Creates the command.
   *
   * @param opener opens the console and returns its exit code when it has ended
   */
  public BenchCommands(
      Grammar grammar, Terminal terminal, Messages messages, ToIntFunction<ConsoleOptions> opener) {
    this.grammar = grammar;
    this.terminal = terminal;
    this.messages = messages;
    this.opener = opener;
  }

  /** Lists the subcommands if none is given. */
  public CommandSpec bench() {
    CommandSpec command = grammar.command("bench", BenchMsg.ABOUT, terminal::usage);
    grammar.common(command);
    command.addSubcommand("console", console());
    command.addSubcommand("age", new AgeCommand(grammar, terminal, messages, opener).spec());
    return command;
  }

  private CommandSpec console() {
    CommandSpec command = grammar.command("console", BenchMsg.CONSOLE_ABOUT, this::measure);
    grammar.value(
        command,
        SECONDS,
        "SECONDS",
        BenchMsg.OPTION_SECONDS,
        String.valueOf(MOST_SECONDS),
        String.valueOf(DEFAULT_SECONDS));
    grammar.flag(command, Grammar.JSON, CliMsg.OPTION_JSON);
    grammar.common(command);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, BenchMsg.EXIT_MEASURED),
        Map.entry(ExitCode.USAGE, CliMsg.EXIT_USAGE),
        Map.entry(ExitCode.NOT_KNOWN, CliMsg.EXIT_NOT_STARTED),
        Map.entry(ExitCode.UNEXPECTED, CliMsg.EXIT_UNEXPECTED));
    grammar.footer(command, BenchMsg.CONSOLE_FOOTER);
    return command;
  }

  private int measure(ParseResult parsed) throws UserMistakeException {
    int seconds = Grammar.number(parsed, SECONDS, 1, MOST_SECONDS, DEFAULT_SECONDS);
    boolean json = Grammar.isSet(parsed, Grammar.JSON);
    if (!json) {
      int about = FIXED_SECONDS + seconds * MEASURED;
      terminal.err().println(messages.get(BenchMsg.RUNNING, String.valueOf(about)));
    }
    ConsoleOptions options =
        new ConsoleOptions(
                ClusterConfig.defaults(Grammar.anySeed()), Grammar.language(parsed), null)
            .withBench(
                new ConsoleOptions.Bench.Idle(
                    Duration.ofSeconds(seconds), cost -> print(cost, json)));
    return opener.applyAsInt(options);
  }

  private void print(ConsoleCost cost, boolean json) {
    if (json) {
      terminal.out().println(JsonOutput.of(cost));
    } else {
      new CostTable(messages).lines(cost).forEach(terminal.out()::println);
    }
  }
}
