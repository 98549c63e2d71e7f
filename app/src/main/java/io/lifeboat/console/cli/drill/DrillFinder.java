package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.IncidentParser;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.cli.check.FileChecker;
import io.lifeboat.console.cli.check.WrittenFile;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleOptions.ThemeChoice;
import io.lifeboat.console.cli.common.EngineOptions;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import io.lifeboat.console.cli.policy.PolicyCommands;
import io.lifeboat.console.cli.recording.RecordingFile;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds drills, and the options of a console that begins with one. */
public final class DrillFinder {
  private static final List<String> ENDINGS = List.of(".drill.json", BuiltInDrills.SUFFIX);

  private DrillFinder() {}

  /** Whether a file has a drill's extension and is not a scenario. */
  public static boolean isDrill(String file) throws UserErrorException {
    String name = String.valueOf(PathArgument.of(file).getFileName()).toLowerCase(Locale.ROOT);
    return (name.endsWith(BuiltInDrills.SUFFIX) || name.endsWith(".lifeboat-drill"))
        && !RecordingFile.isScenario(PathArgument.of(file));
  }

  public static ConsoleOptions beginning(
      Drill drill,
      long seed,
      boolean processes,
      @Nullable Language language,
      @Nullable ThemeChoice theme)
      throws UserErrorException {
    ClusterConfig config =
        DrillCluster.config(drill, seed)
            .orElseThrow(() ->
                new UserErrorException(
                    CliMsg.MISTAKE_NO_SUCH_POLICY,
                    String.valueOf(drill.initialCluster().policy()),
                    PolicyCommands.allFiles()));
    EngineOptions.requireAvailable(config);
    Optional<Text> unavailable = DrillCluster.findObstacle(drill, seed);
    if (unavailable.isPresent()) {
      throw new UserErrorException(DeploymentMsg.PLAIN, unavailable.get());
    }
    return new ConsoleOptions(
        new ConsoleOptions.DrillChoice(drill, seed),
        config
            .withAccess(Access.FULL)
            .withHosting(processes ? Hosting.PROCESSES : config.hosting()),
        language,
        theme);
  }

  /** Whether this asks for a drawn case. A user's file of that name comes first. */
  static boolean isOnCall(String requested) throws UserErrorException {
    return KeywordMatcher.find(requested.strip(), List.of(OnCall.NAME)).isPresent()
        && PathArgument.find(requested, ENDINGS).isEmpty();
  }

  /**
   * Finds a drill in the file system, then among the built-in drills.
   *
   * @param otherNames what else the command accepts, to suggest after a mistake
   */
  static Drill find(String requested, FileChecker checker, String... otherNames)
      throws UserErrorException, BadScenarioException {
    if (PathArgument.find(requested, ENDINGS).isPresent()) {
      return load(requested, checker);
    }
    String typed = requested.strip();
    String name =
        typed.toLowerCase(Locale.ROOT).endsWith(BuiltInDrills.SUFFIX)
            ? typed.substring(0, typed.length() - BuiltInDrills.SUFFIX.length())
            : typed;
    Optional<String> shipped = KeywordMatcher.find(name, BuiltInDrills.ALL);
    if (shipped.isPresent()) {
      return BuiltInDrills.load(shipped.get());
    }
    Optional<String> incident = KeywordMatcher.find(name, BuiltInIncidents.NAMES);
    if (incident.isPresent()) {
      return BuiltInIncidents.load(incident.get()).drill();
    }
    List<String> drills = Stream.concat(Stream.of(otherNames), BuiltInDrills.ALL.stream()).toList();
    Optional<String> near =
        PathArgument.suggestSimilar(
            requested, Stream.concat(drills.stream(), BuiltInIncidents.NAMES.stream()).toList());
    throw near.isPresent()
        ? new UserErrorException(CliMsg.MISTAKE_NEAREST_DRILL, requested, near.get())
        : new UserErrorException(CliMsg.MISTAKE_NO_SUCH_DRILL, requested, drills);
  }

  /** Reads a drill's file, and prints its warnings. */
  public static Drill load(String requested, FileChecker checker)
      throws UserErrorException, BadScenarioException {
    WrittenFile file = read(requested);
    Drill drill = DrillParser.parse(file.name(), file.textOf(FileKind.DRILL));
    IncidentParser.parse(file.name(), drill);
    checker.warn(file, FileKind.DRILL, FileChecker.Options.NONE);
    return drill;
  }

  static WrittenFile read(String requested) throws UserErrorException, BadScenarioException {
    try {
      return WrittenFile.read(
          PathArgument.find(requested, ENDINGS).orElse(PathArgument.of(requested)));
    } catch (IOException e) {
      throw UserErrorException.cannotRead(requested, e);
    }
  }
}
