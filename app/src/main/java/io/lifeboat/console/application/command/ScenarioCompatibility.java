package io.lifeboat.console.application.command;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.PaxosMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks before a run that the scenario's cluster can carry out all its steps. */
public final class ScenarioCompatibility {
  private ScenarioCompatibility() {}

  /** The first step that cannot run, with the reason; empty when all can. */
  public static Optional<Text> findProblem(Scenario scenario) {
    return findUnknownAlarm(scenario.checkedAlarms())
        .or(() -> findProblem(scenario.steps(), scenario.engine(), scenario.hosting().placement()));
  }

  /** The first of these names that no alarm has, with the names that exist. */
  public static Optional<Text> findUnknownAlarm(List<String> names) {
    List<String> known = Stream.of(AlarmKind.values()).map(AlarmKind::id).toList();
    return names.stream()
        .filter(name -> !known.contains(name))
        .findFirst()
        .map(name ->
            Text.of(
                IncidentMsg.NO_SUCH_ALARM, PlainLine.abbreviate(name), String.join(", ", known)));
  }

  /** The first of these steps that such a cluster cannot run on this system, with the reason. */
  public static Optional<Text> findProblem(
      List<Step> steps, EngineKind engine, Placement placement) {
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      Optional<Explanation> missing =
          step.notOfferedBy(engine, placement)
              .or(() ->
                  step.action()
                      .sampleCommand()
                      .filter(_ -> step.expect() == Step.Expectation.OK)
                      .flatMap(command -> NotOffered.here(engine, placement, command)));
      if (missing.isPresent()) {
        return Optional.of(
            Text.of(PaxosMsg.STEP_NOT_OFFERED, i + 1, step.word(), new Phrases.Key(missing.get())));
      }
    }
    return Optional.empty();
  }

  /** Why such a cluster cannot be started on this machine; empty when it can. */
  public static Optional<Text> findProblem(ClusterConfig config) {
    return NotOffered.cluster(config.engine(), config.tolerance(), config.hosting().placement())
        .map(reason -> Text.of(CommandMsg.NOT_AVAILABLE, Phrases.toText(reason)));
  }
}
