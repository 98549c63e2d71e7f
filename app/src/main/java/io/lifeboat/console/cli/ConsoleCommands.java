package io.lifeboat.console.cli;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.Words;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.application.text.SurroundingsMsg;
import io.lifeboat.console.cli.common.AlgorithmOption;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleTheme;
import io.lifeboat.console.cli.common.DataOption;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.HostingOptions;
import io.lifeboat.console.cli.common.Logging;
import io.lifeboat.console.cli.common.UserMistakeException;
import io.lifeboat.console.cli.drill.DrillCommands;
import io.lifeboat.console.cli.installation.Versions;
import io.lifeboat.console.cli.policy.ToleranceOptions;
import io.lifeboat.console.cli.recording.RecordingFile;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The commands that open the console: the default command and {@code open}. */
final class ConsoleCommands {
  private static final String NODES = "--nodes";
  private static final String ROLE = "--role";
  private static final String ELECTION_TIMEOUT = "--election-timeout";
  private static final String HEARTBEAT = "--heartbeat";
  private static final String FLUSH = "--flush-on-commit";
  private static final String SEGMENT = "--segment-kb";
  private static final String NAME = "--name";
  private static final String NO_RECORDING = "--no-recording";

  private static final int MIN_ELECTION_TIMEOUT_MS = 100;
  private static final int MAX_ELECTION_TIMEOUT_MS = 60_000;
  private static final int MIN_HEARTBEAT_MS = 10;
  private static final int TIMEOUT_BY_HEARTBEAT = 5;
  private static final int MAX_NODES = 9;
  private static final int MIN_SEGMENT_KB = 64;
  private static final int MAX_SEGMENT_KB = 65_536;

  private final Grammar grammar;
  private final Messages messages;
  private final ToIntFunction<ConsoleOptions> opener;

  ConsoleCommands(Grammar grammar, Messages messages, ToIntFunction<ConsoleOptions> opener) {
    this.grammar = grammar;
    this.messages = messages;
    this.opener = opener;
  }

  CommandSpec root() {
    CommandSpec command =
        grammar.command(
            "lifeboat", CliMsg.LIFEBOAT_ABOUT, parsed -> opener.applyAsInt(options(parsed)));
    grammar.value(
        command, NODES, "N", CliMsg.OPTION_NODES, String.valueOf(ClusterConfig.DEFAULT_SIZE));
    AlgorithmOption.addTo(command, grammar);
    HostingOptions.addTo(command, grammar);
    grammar.value(command, ROLE, "ROLE", SurroundingsMsg.OPTION_ROLE);
    grammar.value(command, DataOption.OPTION, "DIR", CliMsg.OPTION_DATA);
    grammar.value(
        command,
        ELECTION_TIMEOUT,
        "MS",
        CliMsg.OPTION_ELECTION_TIMEOUT,
        String.valueOf(ClusterConfig.DEFAULT_ELECTION_TIMEOUT_MS));
    grammar.value(command, HEARTBEAT, "MS", CliMsg.OPTION_HEARTBEAT);
    grammar.value(command, Grammar.SEED, "N", CliMsg.OPTION_SEED);
    grammar.flag(command, FLUSH, CliMsg.OPTION_FLUSH_ON_COMMIT);
    grammar.value(
        command,
        SEGMENT,
        "KIB",
        CliMsg.OPTION_SEGMENT_KB,
        String.valueOf(ClusterConfig.DEFAULT_SEGMENT_KB));
    grammar.value(command, ToleranceOptions.OPTION, "LEVEL", CliMsg.OPTION_TOLERANCE);
    grammar.value(command, ToleranceOptions.POLICY, "POLICY", CliMsg.OPTION_POLICY);
    grammar.value(command, ConsoleTheme.OPTION, "THEME", CliMsg.OPTION_THEME);
    grammar.value(command, NAME, "NAME", RecordingMsg.OPTION_NAME);
    grammar.flag(command, NO_RECORDING, RecordingMsg.OPTION_NO_RECORDING);
    grammar.flag(command, Grammar.VERBOSE, CliMsg.OPTION_VERBOSE);
    grammar.common(command);
    command.addOption(
        OptionSpec.builder("-V", "--version")
            .arity("0")
            .type(boolean.class)
            .versionHelp(true)
            .description(messages.get(CliMsg.OPTION_VERSION))
            .build());
    command.versionProvider(Versions::lines);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, CliMsg.EXIT_ENDED),
        Map.entry(ExitCode.USAGE, CliMsg.EXIT_USAGE),
        Map.entry(ExitCode.NOT_KNOWN, CliMsg.EXIT_NOT_STARTED),
        Map.entry(ExitCode.UNEXPECTED, CliMsg.EXIT_UNEXPECTED));
    grammar.footer(command, CliMsg.LIFEBOAT_FOOTER);
    return command;
  }

  /** Opens the given file, or the usual console if there is none. */
  CommandSpec open(DrillCommands drills) {
    CommandSpec command =
        grammar.command(
            "open",
            RecordingMsg.OPEN_ABOUT,
            parsed -> {
              ConsoleOptions options = options(parsed);
              String file = parsed.matchedPositionalValue(0, (String) null);
              return file != null && drills.isDrill(file)
                  ? drills.openFile(file, parsed)
                  : opener.applyAsInt(
                      file == null ? options : options.opening(RecordingFile.toOpen(file)));
            });
    grammar.optionalParameter(command, "FILE", RecordingMsg.PARAMETER_OPEN);
    grammar.value(command, ConsoleTheme.OPTION, "THEME", CliMsg.OPTION_THEME);
    grammar.flag(command, Grammar.VERBOSE, CliMsg.OPTION_VERBOSE);
    grammar.common(command);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, CliMsg.EXIT_ENDED),
        Map.entry(ExitCode.USAGE, CliMsg.EXIT_USAGE),
        Map.entry(ExitCode.UNEXPECTED, CliMsg.EXIT_UNEXPECTED));
    grammar.footer(command, RecordingMsg.OPEN_FOOTER);
    return command;
  }

  private static ConsoleOptions options(ParseResult parsed)
      throws UserMistakeException, BadScenarioException {
    Logging.verbosity(parsed);
    int electionTimeoutMs =
        Grammar.number(
            parsed,
            ELECTION_TIMEOUT,
            MIN_ELECTION_TIMEOUT_MS,
            MAX_ELECTION_TIMEOUT_MS,
            ClusterConfig.DEFAULT_ELECTION_TIMEOUT_MS);
    int heartbeatMs =
        Grammar.number(
            parsed,
            HEARTBEAT,
            MIN_HEARTBEAT_MS,
            electionTimeoutMs / 2,
            electionTimeoutMs / TIMEOUT_BY_HEARTBEAT);
    ToleranceLevel asked = ToleranceOptions.asked(parsed);
    Hosting hosting = HostingOptions.of(parsed, Hosting.THREADS);
    DataOption data = DataOption.of(parsed, hosting);
    ToleranceLevel tolerance = asked == null ? data.toleranceOr(ToleranceLevel.MEDIUM) : asked;
    int nodes =
        Grammar.number(
            parsed,
            NODES,
            1,
            MAX_NODES,
            asked == null ? ClusterConfig.DEFAULT_SIZE : asked.nodes());
    Algorithm algorithm = AlgorithmOption.of(parsed, Algorithm.RAFT);
    ClusterConfig config =
        ClusterConfig.defaults(Grammar.number(parsed, Grammar.SEED, Grammar.anySeed()))
            .withSize(data.nodes(nodes, Grammar.isSet(parsed, NODES)))
            .withTimeouts(electionTimeoutMs, heartbeatMs)
            .withDataDirectory(data.directory())
            .withFlushOnCommit(Grammar.isSet(parsed, FLUSH))
            .withSegmentKb(
                Grammar.number(
                    parsed,
                    SEGMENT,
                    MIN_SEGMENT_KB,
                    MAX_SEGMENT_KB,
                    ClusterConfig.DEFAULT_SEGMENT_KB))
            .withTolerance(tolerance)
            .withHosting(hosting)
            .withAccess(Access.FULL.withRole(role(parsed)))
            .withAlgorithm(data.algorithm(algorithm, Grammar.isSet(parsed, AlgorithmOption.OPTION)))
            .withPolicy(ToleranceOptions.policy(parsed));
    return new ConsoleOptions(
        config,
        Grammar.language(parsed),
        ConsoleTheme.asked(parsed),
        Grammar.text(parsed, NAME),
        !Grammar.isSet(parsed, NO_RECORDING),
        null,
        null,
        false,
        null,
        null,
        null);
  }

  private static AccessRole role(ParseResult parsed) throws UserMistakeException {
    String word = parsed.matchedOptionValue(ROLE, AccessRole.INSTRUCTOR.name());
    return Stream.of(AccessRole.values())
        .filter(role -> Words.plain(role.name()).equals(Words.plain(word)))
        .findFirst()
        .orElseThrow(
            () ->
                new UserMistakeException(
                    CliMsg.MISTAKE_WORD, ROLE, "viewer, operator", "instructor", word));
  }
}
