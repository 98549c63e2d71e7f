package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.cli.check.FileChecker;
import io.lifeboat.console.cli.common.EngineOptions;
import io.lifeboat.console.cli.common.UserErrorException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads {@code --engine}, which chooses the cases on call. Other drills name their own engine. */
final class DrillEngineOption {
  @Option(names = "--engine", paramLabel = "NAME", description = "${oncall.option-engine}")
  private @Nullable EngineKind engine;

  OnCall cases() {
    return OnCall.of(engine != null && engine.isExternal());
  }

  /** The option as it was given, after a space; or nothing. */
  String asTyped() {
    return engine == null ? "" : " --engine " + engine.word();
  }

  /** Finds a drill, or draws the case of this seed. */
  Drill find(String requested, long seed, FileChecker checker)
      throws UserErrorException, BadScenarioException {
    Drill drill =
        DrillFinder.isOnCall(requested) ? cases().draw(seed) : DrillFinder.find(requested, checker);
    if (engine != null && engine != drill.initialCluster().engine()) {
      throw new UserErrorException(
          OnCallMsg.OTHER_ENGINE, drill.initialCluster().engine().word(), engine.word());
    }
    return drill;
  }

  /** For an exercise without a drill. */
  ClusterConfig applyTo(ClusterConfig config) throws UserErrorException {
    return engine == null ? config : EngineOptions.requireAvailable(config.withEngine(engine));
  }
}
