package io.lifeboat.cluster.scenario;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.StepKinds.Context;
import io.lifeboat.cluster.scenario.StepKinds.Kind;
import io.lifeboat.cluster.scenario.Target.ByRole;
import io.lifeboat.cluster.text.FileError;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Derives a step from the description of its command: target, parameters and duration. */
final class DescribedSteps {
  private static final String PAUSE = "pauseMs";

  private static final Property<Shape.Flag> EVEN_IF_LAST =
      Property.flag(Arguments.EVEN_IF_LAST, false);

  private DescribedSteps() {}

  static Kind of(CommandType kind) {
    return new Kind(
        fields(kind, List.of()), (step, context) -> read(kind, Arguments.NONE, step, context));
  }

  /** A step with one more field, which has the name of the record's component. */
  static Kind of(
      CommandType kind, Property<?> field, Function<ObjectReader, @Nullable Object> reader) {
    return of(kind, List.of(field), step -> Arguments.NONE.with(field.name(), reader.apply(step)));
  }

  static Kind of(
      CommandType kind, List<Property<?>> others, Function<ObjectReader, Arguments> reader) {
    return new Kind(
        fields(kind, others), (step, context) -> read(kind, reader.apply(step), step, context));
  }

  private static List<Property<?>> fields(CommandType kind, List<Property<?>> others) {
    Description description = kind.description();
    List<Property<?>> fields = new ArrayList<>();
    if (description.targets().isNode()) {
      fields.add(targetField(kind).property());
    }
    if (description.targets() == Description.Targets.SITE) {
      fields.add(StepFields.SITE);
    }
    if (description.targets() == Description.Targets.WORKER) {
      fields.add(StepFields.WORKER);
    }
    fields.addAll(others);
    fields.addAll(parameterFields(description));
    if (description.hasEvenIfLast()) {
      fields.add(EVEN_IF_LAST);
    }
    if (description.hasDuration()) {
      fields.add(StepFields.DURATION);
    }
    return fields;
  }

  static List<Property<?>> parameterFields(Description description) {
    return description.parameters().stream()
        .<Property<?>>map(each -> each.isWhole() ? wholeField(each) : decimalField(each))
        .toList();
  }

  private static Property<Shape.Whole> wholeField(Parameter parameter) {
    Double fallback = parameter.fallback();
    // A fallback outside the range stands for "none", which a file says by omitting the field.
    Long usual =
        fallback != null && parameter.accepts(fallback) ? Long.valueOf(fallback.longValue()) : null;
    Shape.Whole range = new Shape.Whole((long) parameter.min(), (long) parameter.max(), usual);
    return new Property<>(parameter.name(), range, fallback == null);
  }

  private static Property<Shape.Decimal> decimalField(Parameter parameter) {
    Shape.Decimal range = new Shape.Decimal(parameter.min(), parameter.max(), parameter.fallback());
    return new Property<>(parameter.name(), range, parameter.fallback() == null);
  }

  private static StepAction read(
      CommandType kind, Arguments others, ObjectReader step, Context context) {
    Target target = kind.description().targets().isNode() ? readTarget(kind, step, context) : null;
    Arguments numbers = readParameters(kind.description(), step, context);
    long durationMs = context.readDuration(step);
    Arguments arguments =
        numbers
            .with(others)
            .with(Arguments.EVEN_IF_LAST, step.yesOrNo(EVEN_IF_LAST))
            .with(Arguments.DURATION, durationMs);
    if (kind.description().targets() == Description.Targets.SITE) {
      arguments = arguments.with(Arguments.SITE, context.readSite(step));
    }
    if (kind.description().targets() == Description.Targets.WORKER) {
      arguments = arguments.with(Arguments.WORKER, step.word(StepFields.WORKER));
    }
    if (target == null) {
      return new StepAction.Fixed(kind.create(arguments));
    }
    if (kind == CommandKind.RESTART && numbers.values().get(PAUSE) instanceof Number pause) {
      return new StepAction.Restart(target, pause.longValue());
    }
    return new StepAction.OnNodes(kind, target, arguments);
  }

  static Arguments readParameters(Description description, ObjectReader step, Context context) {
    Arguments arguments = Arguments.NONE;
    for (Parameter parameter : description.parameters()) {
      arguments = arguments.with(parameter.name(), readNumber(parameter, step, context));
    }
    return arguments;
  }

  private static Number readNumber(Parameter parameter, ObjectReader step, Context context) {
    if (!parameter.isWhole()) {
      return step.number(decimalField(parameter));
    }
    Property<Shape.Whole> field = wholeField(parameter);
    Double fallback = parameter.fallback();
    if (fallback != null && !step.has(field)) {
      return fallback;
    }
    // A node must start again before the scenario ends.
    return parameter.name().equals(PAUSE)
        ? step.wholeNumberUpTo(field, context.remainingMs())
        : step.wholeNumber(field);
  }

  private static TargetParser.Field targetField(CommandType kind) {
    return switch (kind.word()) {
      case "step-down", "force-election" -> StepFields.target(Target.RUNNING).optional();
      case "bridge" -> StepFields.target(Target.ONE_RUNNING);
      case "transfer-leadership" -> StepFields.target(EnumSet.of(ByRole.FOLLOWER));
      case "repair-records" -> StepFields.target(Target.DOWN);
      default -> StepFields.target(roles(kind.description()));
    };
  }

  private static Target readTarget(CommandType kind, ObjectReader step, Context context) {
    TargetParser.Field field = targetField(kind);
    if (!field.property().isRequired() && !step.has(field.property())) {
      return new Target(List.of(kind.word().equals("step-down") ? ByRole.LEADER : ByRole.FOLLOWER));
    }
    Target target = context.readTarget(step, field);
    Located.Place place = step.place(field.property());
    if (target.selectors().size() > 1 && kind.word().equals("bridge")) {
      step.report(place, FileError.ONE_NODE.of(), FileError.ONE_NAME_OR_ROLE.of());
    } else if (target.selectors().size() > 1 && kind == CommandKind.TRANSFER_LEADERSHIP) {
      step.report(place, FileError.ONE_NEW_LEADER.of(), FileError.ONE_NAME_OR.of("\"follower\""));
    }
    return target;
  }

  /** The roles of the nodes that can meet the command's precondition. */
  private static Set<ByRole> roles(Description description) {
    if (description.requires(Precondition.DOWN)) {
      return Target.DOWN;
    } else if (description.requires(Precondition.FROZEN)) {
      return EnumSet.of(ByRole.FROZEN);
    } else if (description.requires(Precondition.ISOLATED)) {
      return EnumSet.of(ByRole.ISOLATED);
    }
    return description.requires(Precondition.MEMBER)
        ? Sets.union(Target.RUNNING, Target.DOWN)
        : Target.RUNNING;
  }
}
