package io.lifeboat.console;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.degradation.script.PythonRuntime;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.Comparison;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.diagnostics.Versions;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.scenario.ScenarioRunners;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.application.settings.ThemeChoice;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.join.JoinedExercise;
import io.lifeboat.console.bootstrap.AgeBenchmark;
import io.lifeboat.console.bootstrap.BenchmarkRunner;
import io.lifeboat.console.bootstrap.ConsoleApplication;
import io.lifeboat.console.bootstrap.GalleryApplication;
import io.lifeboat.console.bootstrap.GraphicsCard;
import io.lifeboat.console.bootstrap.HeadlessConsole;
import io.lifeboat.console.bootstrap.HeadlessDrill;
import io.lifeboat.console.bootstrap.IdleBenchmark;
import io.lifeboat.console.bootstrap.LogFiles;
import io.lifeboat.console.bootstrap.RecordingApplication;
import io.lifeboat.console.bootstrap.SmokeTestRunner;
import io.lifeboat.console.bootstrap.TalkExporter;
import io.lifeboat.console.cli.LifeboatCommand;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleOptions.Bench;
import io.lifeboat.console.cli.common.ConsoleOptions.DrillChoice;
import io.lifeboat.console.cli.common.ConsoleOptions.Exercise;
import io.lifeboat.console.cli.common.ConsoleOptions.Export;
import io.lifeboat.console.cli.common.ConsoleOptions.JoinClass;
import io.lifeboat.console.cli.common.ConsoleOptions.JoinExercise;
import io.lifeboat.console.cli.common.ConsoleOptions.OwnCluster;
import io.lifeboat.console.cli.common.ConsoleOptions.Replay;
import io.lifeboat.console.cli.common.ConsoleOptions.Serve;
import io.lifeboat.console.cli.common.ConsoleOptions.Smoke;
import io.lifeboat.console.cli.common.ConsoleOptions.Talk;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.installation.LogProvider;
import io.lifeboat.console.cli.installation.MemoryWatchdog;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The entry point. It is not an Application itself, so it can be started from a plain class path.
 */
public final class Launcher {
  private Launcher() {}

  /** Runs the command line. Without a subcommand, opens the console. */
  public static void main(String[] arguments) {
    LogProvider.install();
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      if (!MemoryWatchdog.takes(error)) {
        LoggerFactory.getLogger(Launcher.class)
            .error("LB-001: uncaught in thread {}", thread.getName(), error);
      }
    });
    configureCacheDirectories(UserDirectories.ofCurrentUser().cache());
    GraphicsCard.detect();
    boolean gallery = arguments.length == 1 && arguments[0].equals(GalleryApplication.NAME);
    System.exit(
        gallery
            ? LifeboatCommand.execute(new String[0], options -> openGallery())
            : LifeboatCommand.execute(arguments, Launcher::open));
  }

  /** JavaFX and Python unpack their files into our cache unless another folder is set. */
  private static void configureCacheDirectories(Path cache) {
    for (Map.Entry<String, String> kept :
        Map.of("javafx.cachedir", "javafx", PythonRuntime.CACHE_PROPERTY, "python").entrySet()) {
      if (System.getProperty(kept.getKey()) == null) {
        System.setProperty(kept.getKey(), cache.resolve(kept.getValue()).toString());
      }
    }
  }

  private static int openGallery() {
    LogFiles.start(UserDirectories.ofCurrentUser().logs());
    return new GalleryApplication().run();
  }

  private static int open(ConsoleOptions options) {
    String operator = options.operator();
    if (operator != null) {
      OperatorName.set(operator);
    }
    UserDirectories directories = UserDirectories.ofCurrentUser();
    if (!(options.start() instanceof Smoke || options.start() instanceof Export)) {
      LogFiles.start(directories.logs());
    }
    return switch (options.start()) {
      case Replay(Path file) ->
          new RecordingApplication(
                  file,
                  new Recordings(directories.recordings()),
                  new PreferencesStore(directories.preferences()),
                  options.language(),
                  theme(options.theme()))
              .run();
      case Bench bench ->
          BenchmarkRunner.runIsolated(
              switch (bench) {
                case Bench.Idle idle -> new IdleBenchmark(idle.each(), idle.result());
                case Bench.Age age -> new AgeBenchmark(age.plan(), age.measured());
              },
              (preferences, recordings) -> createConsole(options, preferences, recordings));
      case Smoke smoke ->
          SmokeTestRunner.runIsolated(
              smoke.progress(),
              smoke.limit(),
              preferences -> createConsole(options, preferences, null));
      case Export export -> export(export, options);
      default -> openForUser(options, directories);
    };
  }

  private static int export(Export export, ConsoleOptions options) {
    Preferences preferences =
        Preferences.defaults(Locale.getDefault())
            .withOverrides(options.language(), theme(options.theme()));
    Optional<Text> problem =
        new TalkExporter(export.demo(), export.seed(), preferences, export.slides()).run();
    problem.ifPresent(export.problems());
    return problem.isEmpty() ? ExitCode.HOLDS : ExitCode.NOT_STARTED;
  }

  private static int openForUser(ConsoleOptions options, UserDirectories directories) {
    LoggerFactory.getLogger(Launcher.class).info("Starts: {}", String.join(", ", Versions.lines()));
    Recordings recordings = options.records() ? new Recordings(directories.recordings()) : null;
    if (options.start() instanceof Serve serve) {
      boolean ran =
          new HeadlessConsole(serve.http(), serve.news(), serve.problems())
              .run(createCluster(clusterConfig(options), options), recordings, directories.data());
      return ran ? ExitCode.INTERRUPTED : ExitCode.NOT_STARTED;
    }
    if (options.start() instanceof ConsoleOptions.InShell shell) {
      return new HeadlessDrill(
              startupOptions(options), recordings, directories.data(), shell.problems())
          .run(shell.player())
          .orElse(ExitCode.NOT_STARTED);
    }
    ConsoleApplication console = createConsole(options, directories.preferences(), recordings);
    if (options.start() instanceof JoinClass join) {
      console.joinClass(join.line());
    } else if (options.start() instanceof Talk talk && talk.demo() == null) {
      console.openStageChooser();
    } else if (options.start() instanceof OwnCluster own && own.http() != null) {
      console.useHttp(own.http());
    }
    return console.run();
  }

  private static ConsoleApplication createConsole(
      ConsoleOptions options, Path preferences, @Nullable Recordings recordings) {
    Comparison comparison =
        new Comparison(ScenarioRunners.create(EmbeddedCluster::new, RunLimits.DEFAULT));
    return new ConsoleApplication(
        startupOptions(options),
        new PreferencesStore(preferences),
        (scenario, config, variant) -> comparison.run(scenario, config, variant, record -> {}),
        recordings,
        UserDirectories.ofCurrentUser().data(),
        options.language(),
        theme(options.theme()));
  }

  private static EmbeddedCluster createCluster(ClusterConfig config, ConsoleOptions options) {
    if (options.start() instanceof ConsoleOptions.Bench.Age) {
      return EmbeddedCluster.forBenchmark(config);
    }
    return options.records() ? new EmbeddedCluster(config) : EmbeddedCluster.unrecorded(config);
  }

  private static ClusterConfig clusterConfig(ConsoleOptions options) {
    boolean named = options.operator() != null && !options.operator().isBlank();
    Access access =
        new Access(
            options.cluster().access().role(),
            named ? OperatorName.current() : null,
            UserDirectories.ofCurrentUser().audit());
    return options.cluster().withAccess(access);
  }

  private static ConsoleApplication.StartupOptions startupOptions(ConsoleOptions options) {
    DrillChoice choice = options.drill();
    return new ConsoleApplication.StartupOptions(
        options.start() instanceof JoinExercise join
            ? _ -> new JoinedExercise(join.target())
            : config -> createCluster(config, options),
        clusterConfig(options),
        choice == null ? null : choice.drill(),
        choice == null ? 0 : choice.seed(),
        options.start() instanceof Exercise,
        options.start() instanceof Talk talk ? talk.demo() : null);
  }

  private static @Nullable ThemeChoice theme(ConsoleOptions.@Nullable ThemeChoice choice) {
    return switch (choice) {
      case null -> null;
      case LIGHT -> ThemeChoice.LIGHT;
      case DARK -> ThemeChoice.DARK;
    };
  }
}
