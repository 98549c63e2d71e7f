package io.lifeboat.console.cli.hunt;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.hunt.Guards;
import io.lifeboat.cluster.hunt.Hunt;
import io.lifeboat.cluster.hunt.HuntSettings;
import io.lifeboat.cluster.hunt.StackTraces;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.text.Words;
import io.lifeboat.console.application.settings.Places;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.AlgorithmOption;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.GivenPath;
import io.lifeboat.console.cli.common.Grammar;
import io.lifeboat.console.cli.common.HostingOptions;
import io.lifeboat.console.cli.common.Interruption;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserMistakeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Defines and runs {@code hunt}. */
public final class HuntCommand {
  private static final String MINUTES = "--minutes";
  private static final String RUNS = "--runs";
  private static final String NODES = "--nodes";
  private static final String OFF = "--off";
  private static final String OUT = "--out";
  private static final int DEFAULT_MINUTES = 10;
  private static final int MOST_MINUTES = 10_080;
  private static final int MOST_RUNS = 1_000_000;
  private static final int MOST_NODES = 9;
  private static final DateTimeFormatter FOLDER_NAME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss", Locale.ROOT);

  private final Grammar grammar;
  private final Terminal terminal;
  private final Messages messages;
  private final Function<ClusterConfig, ? extends AuditedCluster> clusters;
  private final RunLimits limits;

  public HuntCommand(
      Grammar grammar,
      Terminal terminal,
      Messages messages,
      Function<ClusterConfig, ? extends AuditedCluster> clusters,
      RunLimits limits) {
    this.grammar = grammar;
    this.terminal = terminal;
    this.messages = messages;
    this.clusters = clusters;
    this.limits = limits;
  }

  public CommandSpec command() {
    CommandSpec command = grammar.command("hunt", HuntMsg.ABOUT, this::run);
    grammar.value(
        command,
        MINUTES,
        "N",
        HuntMsg.OPTION_MINUTES,
        String.valueOf(MOST_MINUTES),
        DEFAULT_MINUTES);
    grammar.value(command, RUNS, "N", HuntMsg.OPTION_RUNS, String.valueOf(MOST_RUNS));
    grammar.value(command, Grammar.SEED, "N", HuntMsg.OPTION_SEED);
    grammar.value(command, AlgorithmOption.OPTION, "NAME", HuntMsg.OPTION_ALGORITHM);
    grammar.value(command, NODES, "N", HuntMsg.OPTION_NODES);
    HostingOptions.addProcessesTo(command, grammar);
    grammar.values(command, OFF, "GUARD", HuntMsg.OPTION_OFF, String.join(", ", guardWords()));
    grammar.value(command, OUT, "DIR", HuntMsg.OPTION_OUT);
    grammar.flag(command, Grammar.VERBOSE, HuntMsg.OPTION_VERBOSE);
    grammar.common(command);
    grammar.exitCodes(
        command,
        Map.entry(ExitCode.HOLDS, HuntMsg.EXIT_NOTHING),
        Map.entry(ExitCode.BROKEN, HuntMsg.EXIT_FOUND),
        Map.entry(ExitCode.USAGE, CliMsg.EXIT_USAGE),
        Map.entry(ExitCode.NOT_KNOWN, HuntMsg.EXIT_NOT_KNOWN),
        Map.entry(ExitCode.UNEXPECTED, CliMsg.EXIT_UNEXPECTED));
    grammar.footer(command, HuntMsg.FOOTER);
    return command;
  }

  private int run(ParseResult parsed) throws UserMistakeException, BadScenarioException {
    Grammar.language(parsed);
    HuntSettings settings = settings(parsed);
    Path folder = folder(parsed, settings.seed());
    boolean verbose = Grammar.isSet(parsed, Grammar.VERBOSE);
    terminal.out().println(headline(settings));
    terminal.out().flush();
    try {
      return Interruption.covered(() -> hunt(settings, folder, verbose));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
  }

  private int hunt(HuntSettings settings, Path folder, boolean verbose)
      throws InterruptedException, UserMistakeException {
    HuntOutput output = new HuntOutput(terminal.out(), messages, folder, verbose);
    StackTraces traces = new StackTraces();
    try (Scratch scratch = new Scratch(Files.createTempDirectory("lifeboat-hunt-"));
        LoggedTraces _ = new LoggedTraces(traces, verbose)) {
      Hunt hunt = Hunt.of(settings, clusters, limits, traces, scratch.folder(), output);
      try {
        hunt.run();
      } catch (InterruptedException e) {
        output.interrupted();
        output.summary(hunt.progress(), settings.seed());
        throw e;
      }
      output.summary(hunt.progress(), settings.seed());
      return ExitCode.of(hunt.progress().verdict());
    } catch (IOException e) {
      throw ReportFile.notWritten(folder.toString(), e);
    }
  }

  /** The folder of the recordings of runs in progress. */
  private record Scratch(Path folder) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.toList()) {
          Files.deleteIfExists(file);
        }
      }
      Files.delete(folder);
    }
  }

  private static HuntSettings settings(ParseResult parsed)
      throws UserMistakeException, BadScenarioException {
    boolean counted = Grammar.isSet(parsed, RUNS);
    boolean timed = !counted || Grammar.isSet(parsed, MINUTES);
    Algorithm algorithm = AlgorithmOption.of(parsed, Algorithm.RAFT);
    return new HuntSettings(
        Grammar.number(parsed, Grammar.SEED, Grammar.anySeed()),
        timed
            ? Duration.ofMinutes(Grammar.number(parsed, MINUTES, 1, MOST_MINUTES, DEFAULT_MINUTES))
            : null,
        counted ? Grammar.number(parsed, RUNS, 1, MOST_RUNS, 1) : null,
        algorithm,
        Grammar.isSet(parsed, NODES) ? Grammar.number(parsed, NODES, 1, MOST_NODES, 1) : null,
        HostingOptions.of(parsed, Hosting.THREADS).equals(Hosting.PROCESSES),
        off(parsed, algorithm));
  }

  private static List<SwitchName> guards() {
    return Stream.of(Algorithm.values())
        .flatMap(each -> Guards.of(each).stream())
        .distinct()
        .toList();
  }

  private static List<String> guardWords() {
    return guards().stream().map(Guards::word).toList();
  }

  private static Set<SwitchName> off(ParseResult parsed, Algorithm algorithm)
      throws UserMistakeException {
    Set<SwitchName> off = EnumSet.noneOf(SwitchName.class);
    List<String> words = guardWords();
    for (String asked : parsed.matchedOptionValue(OFF, List.<String>of())) {
      int index = words.indexOf(Words.plain(asked));
      if (index < 0) {
        throw new UserMistakeException(HuntMsg.UNKNOWN_GUARD, words, asked);
      }
      if (!Guards.of(algorithm).contains(guards().get(index))) {
        throw new UserMistakeException(
            HuntMsg.GUARD_NOT_OFFERED, algorithm.word(), words.get(index));
      }
      off.add(guards().get(index));
    }
    return off;
  }

  /** A folder that the user names is tried at once, not when the first finding is to be written. */
  private static Path folder(ParseResult parsed, long seed) throws UserMistakeException {
    String asked = Grammar.text(parsed, OUT);
    if (asked == null) {
      String now = FOLDER_NAME.format(LocalDateTime.now(ZoneId.systemDefault()));
      return Places.ofThisUser().hunts().resolve(now + "-" + seed);
    }
    Path folder = GivenPath.of(asked);
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new UserMistakeException(HuntMsg.NOT_A_FOLDER, asked);
    }
    try {
      Files.createDirectories(folder);
      Files.delete(Files.createTempFile(folder, "hunt-", ".part"));
    } catch (IOException e) {
      throw ReportFile.notWritten(asked, e);
    }
    return folder;
  }

  private String headline(HuntSettings settings) {
    Duration time = settings.time();
    Integer runs = settings.runs();
    Text minutes = Text.of(HuntMsg.MINUTES, time == null ? 0 : time.toMinutes());
    Text count = Text.of(HuntMsg.RUNS, runs == null ? 0 : runs);
    Text limit =
        runs == null ? minutes : time == null ? count : Text.of(HuntMsg.EITHER, minutes, count);
    Text guards =
        settings.off().isEmpty()
            ? Text.of(HuntMsg.GUARDS_ON)
            : Text.of(
                HuntMsg.GUARDS_OFF, settings.off().stream().sorted().map(Guards::word).toList());
    return messages.get(
        HuntMsg.HEADLINE,
        settings.algorithm().word(),
        limit,
        String.valueOf(settings.seed()),
        guards);
  }
}
