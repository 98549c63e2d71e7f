package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.command.ScenarioCompatibility;
import io.lifeboat.console.application.scenario.BuiltInScenarios;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.incident.IncidentParser;
import io.lifeboat.console.cli.check.FileChecker;
import io.lifeboat.console.cli.check.WrittenFile;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.DataOption;
import io.lifeboat.console.cli.common.EngineOptions;
import io.lifeboat.console.cli.common.HostingOptions;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds scenarios: first in the file system, then among those that come with Lifeboat. */
final class ScenarioFinder {
  private ScenarioFinder() {}

  /** The file of this name, or else the scenario or the incident that comes with Lifeboat. */
  static WrittenFile find(String requested) throws UserErrorException, BadScenarioException {
    Optional<Path> file = file(requested);
    if (file.isPresent()) {
      try {
        return WrittenFile.read(file.get());
      } catch (IOException e) {
        throw UserErrorException.ofFile(CliMsg.MISTAKE_SCENARIO_UNREADABLE, requested, e);
      }
    }
    Optional<WrittenFile> shipped = WrittenFile.shipped(FileKind.SCENARIO, requested);
    if (shipped.isPresent()) {
      return shipped.get();
    }
    Optional<String> near = PathArgument.suggestSimilar(requested, files());
    throw near.isPresent()
        ? new UserErrorException(CliMsg.MISTAKE_NEAREST, requested, near.get())
        : new UserErrorException(CliMsg.MISTAKE_NO_SUCH_SCENARIO, requested, files());
  }

  /** The scenario with the options applied, unless its cluster would refuse it. */
  static Scenario load(WrittenFile file, FileChecker.Options options)
      throws UserErrorException, BadScenarioException {
    Scenario scenario = IncidentParser.parseScenario(file.name(), file.text());
    String policy = scenario.policy();
    return requireRunnable(
        options.apply(policy == null ? scenario : scenario.withPolicy(file.resolve(policy))));
  }

  /** The file that this scenario is read from; none for one that comes with Lifeboat. */
  static List<Path> files(String requested) throws UserErrorException {
    return file(requested).stream().toList();
  }

  private static Optional<Path> file(String requested) throws UserErrorException {
    return PathArgument.find(requested, List.of(BuiltInScenarios.SUFFIX));
  }

  private static List<String> files() {
    return BuiltInScenarios.NAMES.stream().map(name -> name + BuiltInScenarios.SUFFIX).toList();
  }

  /** The scenario with the options applied. */
  static Scenario apply(
      Scenario written,
      HostingOptions hosts,
      @Nullable String directory,
      @Nullable EngineKind askedEngine,
      @Nullable ToleranceLevel askedLevel)
      throws UserErrorException, BadScenarioException {
    Hosting hosting = hosts.orElse(written.hosting());
    DataOption data = DataOption.of(directory, hosting);
    EngineKind engine = askedEngine == null ? written.engine() : askedEngine;
    // Atomix is what a scenario has if it names no engine.
    boolean named = engine != EngineKind.ATOMIX || askedEngine != null;
    ToleranceLevel level = askedLevel;
    if (level == null) {
      level = Collections.max(List.of(written.tolerance(), data.toleranceOr(written.tolerance())));
    }
    return written
        .on(data.engine(engine, named), hosting)
        .at(level, data.nodes(written.nodes(), false));
  }

  /** Refuses a scenario with a step that its cluster does not support. */
  static Scenario requireRunnable(Scenario scenario) throws UserErrorException {
    Optional<Text> problem = ScenarioCompatibility.findProblem(scenario);
    if (problem.isPresent()) {
      throw new UserErrorException(problem.get().key(), problem.get().arguments().toArray());
    }
    EngineOptions.requireAvailable(scenario.config(0));
    return scenario;
  }
}
