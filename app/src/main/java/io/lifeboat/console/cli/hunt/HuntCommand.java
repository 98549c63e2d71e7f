package io.lifeboat.console.cli.hunt;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.hunt.Guards;
import io.lifeboat.cluster.hunt.Hunt;
import io.lifeboat.cluster.hunt.HuntSettings;
import io.lifeboat.cluster.hunt.StackTraceCollector;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.command.AnnouncedLoss;
import io.lifeboat.console.application.scenario.ConsoleAlarmWatch;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.EngineOptions;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.InterruptHandler;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.Range;
import io.lifeboat.console.cli.common.ReportFile;
import io.lifeboat.console.cli.common.TimeOption;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.common.WriteProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Defines and runs {@code hunt}. */
@Command(
    description = "${hunt.about}",
    exitCodeList = {"0:${hunt.exit-nothing}", "1:${hunt.exit-found}", "3:${hunt.exit-not-known}"},
    footer = "${hunt.footer}")
public final class HuntCommand extends BaseCommand {
  private static final int DEFAULT_MINUTES = 10;
  private static final int MAX_MINUTES = 10_080;
  private static final int MAX_RUNS = 1_000_000;
  private static final DateTimeFormatter FOLDER_NAME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss", Locale.ROOT);

  @Option(names = "--minutes", paramLabel = "N", description = "${hunt.option-minutes}")
  @Range(min = 1, max = MAX_MINUTES)
  private @Nullable Integer minutes;

  @Option(names = "--runs", paramLabel = "N", description = "${hunt.option-runs}")
  @Range(min = 1, max = MAX_RUNS)
  private @Nullable Integer runs;

  @Option(names = "--seed", paramLabel = "N", description = "${hunt.option-seed}")
  private long seed = anySeed();

  @Mixin private final EngineOptions engine = new EngineOptions();

  @Option(names = "--nodes", paramLabel = "N", description = "${hunt.option-nodes}")
  @Range(min = 1, max = ClusterConfig.MAX_SIZE)
  private @Nullable Integer nodes;

  @Option(names = "--processes", arity = "0", description = "${deployment.option-processes}")
  private boolean processes;

  @Option(
      names = "--off",
      paramLabel = "GUARD",
      description = "${hunt.option-off}",
      split = ",",
      hideParamSyntax = true)
  private List<String> guardsOff = new ArrayList<>();

  @Option(names = "--time", paramLabel = "KIND", description = "${cli.option-time-or-simulated}")
  private @Nullable TimeMode timeMode;

  @Option(names = "--out", paramLabel = "DIR", description = "${hunt.option-out}")
  private @Nullable String out;

  @Option(names = "--verbose", arity = "0", description = "${hunt.option-verbose}")
  private boolean verbose;

  public HuntCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected List<Text> helpArguments() {
    return List.of(
        Text.of(HuntMsg.OPTION_MINUTES, MAX_MINUTES, DEFAULT_MINUTES),
        Text.of(HuntMsg.OPTION_RUNS, MAX_RUNS),
        Text.of(HuntMsg.OPTION_OFF, String.join(", ", guardNames())));
  }

  @Override
  protected int run() throws UserErrorException {
    Duration time =
        minutes == null && runs != null
            ? null
            : Duration.ofMinutes(minutes == null ? DEFAULT_MINUTES : minutes);
    HuntSettings settings =
        new HuntSettings(
            seed,
            time,
            runs,
            engine(),
            nodes,
            processes,
            disabledGuards(),
            TimeOption.orSimulated(
                timeMode, engine(), processes ? Placement.PROCESSES : Placement.THREADS));
    EngineOptions.requireAvailable(ClusterConfig.defaults(seed).withEngine(settings.engine()));
    Path folder = folder();
    terminal.out().println(headline(settings));
    if (settings.timeMode() == TimeMode.SIMULATED) {
      terminal.out().println(messages.get(HuntMsg.SIMULATED));
    }
    terminal.out().flush();
    try {
      return InterruptHandler.runInterruptibly(() -> hunt(settings, folder));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
  }

  private int hunt(HuntSettings settings, Path folder)
      throws InterruptedException, UserErrorException {
    HuntOutput output =
        new HuntOutput(terminal.out(), messages, folder, settings.timeMode(), verbose);
    StackTraceCollector traces = new StackTraceCollector();
    try (ScratchFolder scratch = new ScratchFolder(Files.createTempDirectory("lifeboat-hunt-"));
        StackTraceInterceptor _ = new StackTraceInterceptor(traces, verbose)) {
      Hunt hunt =
          Hunt.of(
              settings,
              context.clusters(),
              context.limits(),
              traces,
              AnnouncedLoss::entries,
              ConsoleAlarmWatch::new,
              scratch.folder(),
              output);
      try {
        hunt.run();
      } catch (InterruptedException e) {
        output.printInterrupted();
        output.printSummary(hunt.progress(), settings.seed());
        throw e;
      }
      output.printSummary(hunt.progress(), settings.seed());
      return ExitCode.of(hunt.progress().verdict());
    } catch (IOException e) {
      throw ReportFile.writeError(folder.toString(), e);
    }
  }

  /** The folder of the recordings of runs in progress. */
  private record ScratchFolder(Path folder) implements AutoCloseable {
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

  private static List<SwitchName> guards() {
    return Stream.of(EngineKind.values())
        .flatMap(each -> Guards.of(each).stream())
        .distinct()
        .toList();
  }

  private static List<String> guardNames() {
    return guards().stream().map(Guards::externalName).toList();
  }

  private Set<SwitchName> disabledGuards() throws UserErrorException {
    Set<SwitchName> off = EnumSet.noneOf(SwitchName.class);
    List<String> words = guardNames();
    for (String requested : guardsOff) {
      int index = words.indexOf(KeywordMatcher.normalize(requested));
      if (index < 0) {
        throw new UserErrorException(HuntMsg.UNKNOWN_GUARD, words, requested);
      }
      if (!Guards.of(engine()).contains(guards().get(index))) {
        throw new UserErrorException(
            HuntMsg.GUARD_NOT_OFFERED, engineName(engine()), words.get(index));
      }
      off.add(guards().get(index));
    }
    return off;
  }

  /** A folder that the user names is tried at once, not when the first finding is to be written. */
  private Path folder() throws UserErrorException {
    if (out == null) {
      String now = FOLDER_NAME.format(LocalDateTime.now(ZoneId.systemDefault()));
      return UserDirectories.ofCurrentUser().hunts().resolve(now + "-" + seed);
    }
    Path folder = PathArgument.of(out);
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new UserErrorException(HuntMsg.NOT_A_FOLDER, out);
    }
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw ReportFile.writeError(out, e);
    }
    return WriteProbe.requireFolder(out);
  }

  private String headline(HuntSettings settings) {
    Duration time = settings.time();
    Text minutes = Text.of(HuntMsg.MINUTES, time == null ? 0 : time.toMinutes());
    Text count = Text.of(HuntMsg.RUNS, runs == null ? 0 : runs);
    Text limit =
        runs == null ? minutes : time == null ? count : Text.of(HuntMsg.EITHER, minutes, count);
    Text guards =
        settings.off().isEmpty()
            ? Text.of(HuntMsg.GUARDS_ON)
            : Text.of(
                HuntMsg.GUARDS_OFF,
                settings.off().stream().sorted().map(Guards::externalName).toList());
    return messages.get(
        HuntMsg.HEADLINE,
        engineName(settings.engine()),
        limit,
        String.valueOf(settings.seed()),
        guards);
  }

  private EngineKind engine() throws UserErrorException {
    return Objects.requireNonNullElse(engine.asked(), EngineKind.ATOMIX);
  }

  private static String engineName(EngineKind kind) {
    return kind.title().toLowerCase(Locale.ROOT);
  }
}
