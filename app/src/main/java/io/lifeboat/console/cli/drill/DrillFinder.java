package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.Words;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.drill.DrillCluster;
import io.lifeboat.console.application.training.drill.DrillParser;
import io.lifeboat.console.application.training.drill.ShippedDrills;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ConsoleOptions.ThemeChoice;
import io.lifeboat.console.cli.common.GivenPath;
import io.lifeboat.console.cli.common.Mistakes;
import io.lifeboat.console.cli.common.UserMistakeException;
import io.lifeboat.console.cli.policy.PolicyCommands;
import io.lifeboat.console.cli.recording.RecordingFile;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds drills, and the options of a console that begins with one. */
public final class DrillFinder {
  private static final List<String> ENDINGS = List.of(".drill.json", ShippedDrills.SUFFIX);

  private DrillFinder() {}

  /** Whether a file has a drill's extension and is not a scenario. */
  public static boolean isDrill(String file) throws UserMistakeException {
    String name = String.valueOf(GivenPath.of(file).getFileName()).toLowerCase(Locale.ROOT);
    return (name.endsWith(ShippedDrills.SUFFIX) || name.endsWith(".lifeboat-drill"))
        && !RecordingFile.isScenario(GivenPath.of(file));
  }

  public static ConsoleOptions beginning(
      Drill drill,
      long seed,
      boolean processes,
      @Nullable Language language,
      @Nullable ThemeChoice theme)
      throws UserMistakeException {
    ClusterConfig config =
        DrillCluster.config(drill, seed)
            .orElseThrow(
                () ->
                    new UserMistakeException(
                        CliMsg.MISTAKE_NO_SUCH_POLICY,
                        String.valueOf(drill.beginning().policy()),
                        PolicyCommands.allFiles()));
    return new ConsoleOptions(
            config
                .withAccess(Access.FULL)
                .withHosting(processes ? Hosting.PROCESSES : config.hosting()),
            language,
            theme)
        .beginning(new ConsoleOptions.DrillChoice(drill, seed));
  }

  /** Finds a drill in the file system, then among the built-in drills. */
  static Drill find(String asked) throws UserMistakeException, BadScenarioException {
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

  public static Drill load(String file) throws UserMistakeException, BadScenarioException {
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
