package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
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
  private static final String AUTO = "auto";
  static final String BY = "scenario";
  private static final Map<String, ServiceLevel> LEVELS =
      Shape.Words.of(ServiceLevel.class).meanings();

  private static final Property<Shape.Words<SwitchName>> PROTECTION =
      Property.constant("name", SwitchName.class);
  private static final Property<Shape.Flag> ON = Property.flag("on");
  private static final Property<Shape.Words<DegradeSwitch>> SWITCH =
      Property.constant("name", DegradeSwitch.class);
  private static final Property<Shape.Words<SwitchPosition>> POSITION =
      Property.constant("position", SwitchPosition.class);
  private static final Property<Shape.Words<String>> LEVEL =
      Property.word("level", Stream.concat(Stream.of(AUTO), LEVELS.keySet().stream()).toList());
  private static final Property<Shape.Flag> LOCAL = Property.flag("local", false);

  static final Kind SET = Kind.fixed(List.of(PROTECTION, ON), SwitchSteps::parseSet);
  static final Kind FORCE =
      Kind.fixed(
          List.of(SWITCH, POSITION, StepFields.REASON, StepFields.DURATION, LOCAL),
          SwitchSteps::parseForce);
  static final Kind CHOOSE_LEVEL =
      Kind.fixed(
          List.of(LEVEL, StepFields.REASON, StepFields.DURATION, LOCAL),
          SwitchSteps::parseChooseLevel);

  private SwitchSteps() {}

  private static Command parseSet(ObjectReader step, Context context) {
    return new SwitchCommand.SetSwitch(step.word(PROTECTION), step.yesOrNo(ON));
  }

  private static Command parseForce(ObjectReader step, Context context) {
    return new SwitchCommand.ForceSwitch(
        step.word(SWITCH),
        step.word(POSITION),
        BY,
        StepFields.readReason(step, ""),
        duration(step, context),
        step.yesOrNo(LOCAL));
  }

  private static Command parseChooseLevel(ObjectReader step, Context context) {
    return new SwitchCommand.ChooseLevel(
        LEVELS.get(step.word(LEVEL)),
        BY,
        StepFields.readReason(step, ""),
        duration(step, context),
        step.yesOrNo(LOCAL));
  }

  private static @Nullable Long duration(ObjectReader step, Context context) {
    return step.has(StepFields.DURATION) ? context.readDuration(step) : null;
  }
}
