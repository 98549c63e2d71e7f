package io.lifeboat.console;

import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.degradation.script.PythonRuntime;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.Comparison;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.console.application.command.OperatorName;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.scenario.ConsoleAlarmWatch;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.application.settings.ThemeChoice;
import io.lifeboat.console.application.settings.UserDirectories;
import io.lifeboat.console.application.training.join.JoinedExercise;
import io.lifeboat.console.bootstrap.AgeBenchmark;
import io.lifeboat.console.bootstrap.BenchmarkRunner;
import io.lifeboat.console.bootstrap.ConsoleApplication;
import io.lifeboat.console.bootstrap.GalleryApplication;
import io.lifeboat.console.bootstrap.GraphicsCard;
import io.lifeboat.console.bootstrap.IdleBenchmark;
import io.lifeboat.console.bootstrap.LogFiles;
import io.lifeboat.console.bootstrap.RecordingApplication;
import io.lifeboat.console.bootstrap.SmokeTestRunner;
import io.lifeboat.console.cli.LifeboatCommand;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.installation.LogProvider;
import io.lifeboat.console.cli.installation.Versions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry point. It is not an Application itself, so it can be started from a plain class path.
 */
public final class Launcher {
  private Launcher() {}

  /** Runs the command line. Without a subcommand, opens the console. */
  public static void main(String[] arguments) {
    LogProvider.install();
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, error) ->
            LoggerFactory.getLogger(Launcher.class)
                .error("LB-001: uncaught in thread {}", thread.getName(), error));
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
    Comparison comparison =
        new Comparison(
            new ScenarioRunner(EmbeddedCluster::new, RunLimits.DEFAULT, ConsoleAlarmWatch::new));
    String operator = options.operator();
    if (operator != null) {
      OperatorName.set(operator);
    }
    ConsoleOptions.Smoke smoke = options.smoke();
    Path file = options.file();
    if (file != null) {
      LogFiles.start(UserDirectories.ofCurrentUser().logs());
      return new RecordingApplication(
              file,
              new Recordings(UserDirectories.ofCurrentUser().recordings()),
              new PreferencesStore(UserDirectories.ofCurrentUser().preferences()),
              options.language(),
              theme(options.theme()))
          .run();
    }
    ConsoleOptions.Bench bench = options.bench();
    if (bench != null) {
      LogFiles.start(UserDirectories.ofCurrentUser().logs());
      return BenchmarkRunner.runIsolated(
          switch (bench) {
            case ConsoleOptions.Bench.Idle idle -> new IdleBenchmark(idle.each(), idle.result());
            case ConsoleOptions.Bench.Age age -> new AgeBenchmark(age.plan(), age.measured());
          },
          (preferences, recordings) -> createConsole(options, comparison, preferences, recordings));
    }
    if (smoke == null) {
      LogFiles.start(UserDirectories.ofCurrentUser().logs());
      Logger log = LoggerFactory.getLogger(Launcher.class);
      log.info("Starts: {}", String.join(", ", Versions.lines()));
      ConsoleApplication console =
          createConsole(
              options,
              comparison,
              UserDirectories.ofCurrentUser().preferences(),
              userRecordings(options));
      Optional.ofNullable(options.classLine()).ifPresent(console::joinClass);
      if (options.talk() != null && options.talk().demo() == null) {
        console.openStageChooser();
      }
      return console.run();
    }
    return SmokeTestRunner.runIsolated(
        smoke.told(),
        smoke.limit(),
        preferences -> createConsole(options, comparison, preferences, userRecordings(options)));
  }

  private static @Nullable Recordings userRecordings(ConsoleOptions options) {
    return options.records() ? new Recordings(UserDirectories.ofCurrentUser().recordings()) : null;
  }

  private static ConsoleApplication createConsole(
      ConsoleOptions options,
      Comparison comparison,
      Path preferences,
      @Nullable Recordings recordings) {
    ConsoleOptions.DrillChoice choice = options.drill();
    JoinedExercise.Target joined = options.joined();
    return new ConsoleApplication(
        new ConsoleApplication.StartupOptions(
            config -> joined == null ? new EmbeddedCluster(config) : new JoinedExercise(joined),
            options
                .cluster()
                .withAccess(
                    new Access(
                        options.cluster().access().role(),
                        options.operator() == null || options.operator().isBlank()
                            ? null
                            : OperatorName.current(),
                        UserDirectories.ofCurrentUser().audit())),
            choice == null ? null : choice.drill(),
            choice == null ? 0 : choice.seed(),
            options.led(),
            options.talk() == null ? null : options.talk().demo()),
        new PreferencesStore(preferences),
        (scenario, config, variant) -> comparison.run(scenario, config, variant, record -> {}),
        recordings,
        UserDirectories.ofCurrentUser().data(),
        options.language(),
        theme(options.theme()));
  }

  private static @Nullable ThemeChoice theme(ConsoleOptions.@Nullable ThemeChoice choice) {
    return switch (choice) {
      case null -> null;
      case LIGHT -> ThemeChoice.LIGHT;
      case DARK -> ThemeChoice.DARK;
    };
  }
}
