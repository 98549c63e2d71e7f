package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.scenario.StepKinds.Context;
import io.lifeboat.cluster.scenario.StepKinds.Kind;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Steps that set switches and choose service levels. */
final class SwitchSteps {
  private static final String NAME = "name";
  private static final String LEVEL = "level";
  private static final String LOCAL = "local";
  private static final String AUTO = "auto";
  private static final String BY = "scenario";

  static final Kind SET = Kind.fixed(List.of(NAME, "on"), SwitchSteps::parseSet);
  static final Kind FORCE =
      Kind.fixed(
          List.of(NAME, "position", "reason", Arguments.DURATION, LOCAL), SwitchSteps::parseForce);
  static final Kind CHOOSE_LEVEL =
      Kind.fixed(
          List.of(LEVEL, "reason", Arguments.DURATION, LOCAL), SwitchSteps::parseChooseLevel);

  private SwitchSteps() {}

  private static Command parseSet(Fields step, Context context) throws BadScenarioException {
    return new SwitchCommand.SetSwitch(step.constant(NAME, SwitchName.class), step.yesOrNo("on"));
  }

  private static Command parseForce(Fields step, Context context) throws BadScenarioException {
    return new SwitchCommand.ForceSwitch(
        step.constant(NAME, DegradeSwitch.class),
        step.constant("position", SwitchPosition.class),
        BY,
        StepKinds.parseReason(step, ""),
        duration(step, context),
        step.yesOrNo(LOCAL, false));
  }

  private static Command parseChooseLevel(Fields step, Context context)
      throws BadScenarioException {
    Map<String, ServiceLevel> levels = Fields.byWord(List.of(ServiceLevel.values()));
    List<String> words = Stream.concat(Stream.of(AUTO), levels.keySet().stream()).toList();
    return new SwitchCommand.ChooseLevel(
        levels.get(step.word(LEVEL, words)),
        BY,
        StepKinds.parseReason(step, ""),
        duration(step, context),
        step.yesOrNo(LOCAL, false));
  }

  private static @Nullable Long duration(Fields step, Context context) throws BadScenarioException {
    return step.has(Arguments.DURATION) ? context.readDuration(step) : null;
  }
}
