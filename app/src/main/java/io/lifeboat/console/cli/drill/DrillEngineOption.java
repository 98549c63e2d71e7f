package io.lifeboat.console.cli.drill;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.cli.check.FileChecker;
import io.lifeboat.console.cli.common.EngineOptions;
import io.lifeboat.console.cli.common.UserErrorException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Reads {@code --engine} and {@code --mixed}, which choose the cases on call. Other drills name
 * their own engine.
 */
final class DrillEngineOption {
  @Option(names = "--engine", paramLabel = "NAME", description = "${oncall.option-engine}")
  private @Nullable EngineKind engine;

  @Option(names = "--mixed", arity = "0", description = "${oncall.option-mixed}")
  private boolean mixed;

  OnCall cases() {
    return OnCall.of(Objects.requireNonNullElse(engine, EngineKind.ATOMIX), mixed);
  }

  /** Turns to mixed cases if this history has outgrown the plain ones. */
  void adaptTo(List<DrillHistory.Attempt> history) {
    mixed |= cases().isOutgrown(history);
  }

  /** The options that draw these cases, each after a space. */
  String asTyped() {
    return (engine == null ? "" : " --engine " + engine.word()) + (mixed ? " --mixed" : "");
  }

  /** Finds a drill, or draws the case of this seed. */
  Drill find(String requested, long seed, FileChecker checker)
      throws UserErrorException, BadScenarioException {
    if (mixed && !DrillFinder.isOnCall(requested)) {
      throw new UserErrorException(OnCallMsg.ONLY_ON_CALL, OnCall.NAME + asTyped());
    }
    Drill drill =
        DrillFinder.isOnCall(requested)
            ? cases().draw(seed)
            : DrillFinder.find(requested, checker, OnCall.NAME);
    if (engine != null && engine != drill.initialCluster().engine()) {
      throw new UserErrorException(
          OnCallMsg.OTHER_ENGINE, drill.initialCluster().engine().word(), engine.word());
    }
    return drill;
  }

  /** For an exercise without a drill. */
  ClusterConfig applyTo(ClusterConfig config) throws UserErrorException {
    if (mixed) {
      throw new UserErrorException(OnCallMsg.ONLY_ON_CALL, OnCall.NAME + asTyped());
    }
    return engine == null ? config : EngineOptions.requireAvailable(config.withEngine(engine));
  }
}
