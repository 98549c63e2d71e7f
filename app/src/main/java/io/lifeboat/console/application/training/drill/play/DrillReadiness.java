package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.console.application.command.ScenarioCompatibility;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether a cluster can begin a drill. */
final class DrillReadiness {
  private DrillReadiness() {}

  /**
   * Such a preparation waits for the briefing to end, or a restore would undo the writes of that
   * time.
   */
  static boolean preparesBackup(Drill drill) {
    return !drill.needsTerminal()
        && drill.preparation().stream()
            .anyMatch(step -> step.action() instanceof StepAction.Fixed(OperatorCommand.BackUp _));
  }

  /** A drill is refused before it starts, so that it does not fail half-way. */
  static @Nullable Text unsupportedStepReason(Drill drill, long seed, ClusterConfig config) {
    List<Step> steps = new ArrayList<>(drill.preparation());
    drill.selectMalfunctions(seed).forEach(malfunction -> steps.addAll(malfunction.steps()));
    return ScenarioCompatibility.findProblem(steps, config.engine(), config.hosting().placement())
        .or(() -> DrillCluster.missingProgram(drill))
        .orElse(null);
  }

  static boolean isCalm(ConsoleState state) {
    return state.service().leaderReady() && !hasActiveAlarm(state) && !isStillScrapedAsDown(state);
  }

  /**
   * Waits until alarms from the start of the cluster have cleared, because they would look like
   * malfunctions. A drill may start with a node that is down.
   */
  private static boolean hasActiveAlarm(ConsoleState state) {
    return state.alarms().active().stream()
        .anyMatch(line -> line.clearedMicros() == null && line.key().kind() != AlarmKind.NODE_DOWN);
  }

  /**
   * The metrics show a restart of the preparation for some seconds, which would page the trainee.
   */
  private static boolean isStillScrapedAsDown(ConsoleState state) {
    return Stream.of(MemberMetric.DOWN, MemberMetric.SEND_FAILURES)
        .flatMap(metric -> state.run().deployment().external().exceeding(metric).keySet().stream())
        .anyMatch(state.topology().running()::contains);
  }
}
