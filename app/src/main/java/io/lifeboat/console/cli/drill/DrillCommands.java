package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.Words;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.drill.DrillCluster;
import io.lifeboat.console.application.training.drill.DrillParser;
import io.lifeboat.console.application.training.drill.ShippedDrills;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleTheme;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.GivenPath;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.HostingOptions;
import io.lifeboat.console.cli.common.Logging;
import io.lifeboat.console.cli.common.Mistakes;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserMistakeException;
import io.lifeboat.console.cli.policy.PolicyCommands;
import io.lifeboat.console.cli.recording.RecordingFile;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** Defines {@code drills}, {@code drill}, {@code instruct} and {@code score}. */
public final class DrillCommands {
  private static final List<String> ENDINGS = List.of(".drill.json", ShippedDrills.SUFFIX);
  private static final double MS_PER_SECOND = 1_000;

  private final Grammar grammar;
  private final Terminal terminal;
  private final Messages messages;
  private final ToIntFunction<ConsoleOptions> opener;

  public DrillCommands(
      Grammar grammar, Terminal terminal, Messages messages, ToIntFunction<ConsoleOptions> opener) {
    this.grammar = grammar;
    this.terminal = terminal;
    this.messages = messages;
    this.opener = opener;
  }

  public CommandSpec drills() {
    CommandSpec command =
        grammar.command(
            "drills",
            CliMsg.DRILLS_ABOUT,
            parsed -> {
              Grammar.language(parsed);
              return list();
            });
    grammar.common(command);
    return command;
  }

  /** Opens a drill in a window. The subcommand {@code check} only validates a file. */
  public CommandSpec drill() {
    CommandSpec command = grammar.command("drill", CliMsg.DRILL_ABOUT, this::open);
    onADrill(command, CliMsg.PARAMETER_DRILL);
    HostingOptions.addProcessesTo(command, grammar);
    command.addSubcommand("check", check());
    return command;
  }

  /** Opens a window for an instructor and one for a trainee. */
  public CommandSpec instruct() {
    CommandSpec command = grammar.command("instruct", CliMsg.INSTRUCT_ABOUT, this::lead);
    onADrill(command, CliMsg.PARAMETER_INSTRUCT_DRILL);
    HostingOptions.addProcessesTo(command, grammar);
    grammar.footer(command, CliMsg.INSTRUCT_FOOTER);
    return command;
  }

  /** Adds the options shared by commands that open a drill. */
  private void onADrill(CommandSpec command, MessageKey parameter) {
    command.addPositional(
        PositionalParamSpec.builder()
            .index("0")
            .arity("0..1")
            .type(String.class)
            .paramLabel("DRILL")
            .description(messages.get(parameter))
            .build());
    grammar.value(command, Grammar.SEED, "N", CliMsg.OPTION_DRILL_SEED);
    grammar.value(command, ConsoleTheme.OPTION, "THEME", CliMsg.OPTION_THEME);
    grammar.flag(command, Grammar.VERBOSE, CliMsg.OPTION_VERBOSE);
    grammar.common(command);
  }

  private CommandSpec check() {
    CommandSpec command =
        grammar.command(
            "check",
            CliMsg.DRILL_CHECK_ABOUT,
            parsed -> {
              Grammar.language(parsed);
              return check(parsed.matchedPositionalValue(0, ""));
            });
    grammar.parameter(command, "FILE", CliMsg.PARAMETER_DRILL_FILE);
    grammar.common(command);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, CliMsg.EXIT_DRILL_SOUND),
        Map.entry(ExitCode.USAGE, CliMsg.EXIT_DRILL_FAULTY),
        Map.entry(ExitCode.UNEXPECTED, CliMsg.EXIT_UNEXPECTED));
    return command;
  }

  public CommandSpec score() {
    CommandSpec command =
        grammar.command(
            "score",
            CliMsg.SCORE_ABOUT,
            parsed -> {
              Grammar.language(parsed);
              return new ScoreCommand(terminal, messages).run(parsed);
            });
    grammar.parameter(command, "FILE", CliMsg.PARAMETER_RECORDING);
    grammar.value(command, Grammar.REPORT, "FILE", CliMsg.OPTION_SCORE_REPORT);
    grammar.common(command);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, CliMsg.EXIT_SCORED),
        Map.entry(ExitCode.USAGE, CliMsg.EXIT_USAGE),
        Map.entry(ExitCode.NOT_KNOWN, CliMsg.EXIT_NOT_SCORED),
        Map.entry(ExitCode.UNEXPECTED, CliMsg.EXIT_UNEXPECTED));
    grammar.footer(command, CliMsg.SCORE_FOOTER);
    return command;
  }

  private int list() {
    for (String name : ShippedDrills.NAMES) {
      Drill drill = ShippedDrills.shipped(name);
      String line =
          messages.get(
              CliMsg.DRILL_LINE,
              drill.grade().label(),
              drill.beginning().nodes(),
              drill.limits().timeMs() / MS_PER_SECOND / 60);
      terminal
          .out()
          .println(name + " · " + drill.title().in(messages.language()) + " (" + line + ")");
      terminal.out().println("    " + drill.story().in(messages.language()));
    }
    terminal.out().println();
    terminal.out().println(messages.get(CliMsg.DRILLS_HINT, ShippedDrills.NAMES.getFirst()));
    return ExitCode.HOLDS;
  }

  private int check(String file) throws UserMistakeException, BadScenarioException {
    Drill drill = load(file);
    terminal
        .out()
        .println(
            messages.get(
                CliMsg.DRILL_SOUND,
                file,
                drill.id(),
                drill.grade().label(),
                drill.tasks().size(),
                drill.points()));
    return ExitCode.HOLDS;
  }

  private int open(ParseResult parsed) throws UserMistakeException, BadScenarioException {
    String asked = parsed.matchedPositionalValue(0, "");
    if (asked.isEmpty()) {
      return terminal.usage(parsed);
    }
    Logging.verbosity(parsed);
    return open(find(asked), Grammar.number(parsed, Grammar.SEED, Grammar.anySeed()), parsed);
  }

  private int lead(ParseResult parsed) throws UserMistakeException, BadScenarioException {
    String asked = parsed.matchedPositionalValue(0, "");
    Logging.verbosity(parsed);
    long seed = Grammar.number(parsed, Grammar.SEED, Grammar.anySeed());
    ConsoleOptions options =
        asked.isEmpty()
            ? new ConsoleOptions(
                ClusterConfig.defaults(seed)
                    .withHosting(HostingOptions.of(parsed, Hosting.THREADS)),
                Grammar.language(parsed),
                ConsoleTheme.asked(parsed))
            : options(find(asked), seed, parsed);
    return opener.applyAsInt(options.leading());
  }

  /** Whether a file has a drill's extension and is not a scenario. */
  public boolean isDrill(String file) throws UserMistakeException {
    String name = String.valueOf(GivenPath.of(file).getFileName()).toLowerCase(Locale.ROOT);
    return (name.endsWith(ShippedDrills.SUFFIX) || name.endsWith(".lifeboat-drill"))
        && !RecordingFile.isScenario(GivenPath.of(file));
  }

  /** Opens the drill in this file with a random seed. */
  public int openFile(String file, ParseResult parsed)
      throws UserMistakeException, BadScenarioException {
    return open(load(file), Grammar.anySeed(), parsed);
  }

  private int open(Drill drill, long seed, ParseResult parsed)
      throws UserMistakeException, BadScenarioException {
    return opener.applyAsInt(options(drill, seed, parsed));
  }

  private static ConsoleOptions options(Drill drill, long seed, ParseResult parsed)
      throws UserMistakeException, BadScenarioException {
    ClusterConfig config =
        DrillCluster.config(drill, seed)
            .orElseThrow(
                () ->
                    new UserMistakeException(
                        CliMsg.MISTAKE_NO_SUCH_POLICY,
                        String.valueOf(drill.beginning().policy()),
                        PolicyCommands.allFiles()));
    return new ConsoleOptions(
            config.withAccess(Access.FULL).withHosting(HostingOptions.of(parsed, config.hosting())),
            Grammar.language(parsed),
            ConsoleTheme.asked(parsed))
        .beginning(new ConsoleOptions.DrillChoice(drill, seed));
  }

  /** Finds a drill in the file system, then among the built-in drills. */
  private static Drill find(String asked) throws UserMistakeException, BadScenarioException {
    if (GivenPath.find(asked, ENDINGS).isPresent()) {
      return load(asked);
    }
    String typed = asked.strip();
    String name =
        typed.toLowerCase(Locale.ROOT).endsWith(ShippedDrills.SUFFIX)
            ? typed.substring(0, typed.length() - ShippedDrills.SUFFIX.length())
            : typed;
    Optional<String> shipped = Words.find(name, ShippedDrills.NAMES);
    if (shipped.isPresent()) {
      return ShippedDrills.shipped(shipped.get());
    }
    Optional<String> near = GivenPath.nearest(asked, ShippedDrills.NAMES);
    throw near.isPresent()
        ? new UserMistakeException(CliMsg.MISTAKE_NEAREST_DRILL, asked, near.get())
        : new UserMistakeException(
            CliMsg.MISTAKE_NO_SUCH_DRILL, asked, List.copyOf(ShippedDrills.NAMES));
  }

  private static Drill load(String file) throws UserMistakeException, BadScenarioException {
    try {
      return DrillParser.load(GivenPath.find(file, ENDINGS).orElse(GivenPath.of(file)));
    } catch (IOException e) {
      UserMistakeException mistake =
          new UserMistakeException(CliMsg.MISTAKE_CANNOT_BE_READ, file, Mistakes.reason(e));
      mistake.initCause(e);
      throw mistake;
    }
  }
}
