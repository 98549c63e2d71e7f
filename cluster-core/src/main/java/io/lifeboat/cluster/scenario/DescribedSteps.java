package io.lifeboat.cluster.scenario;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.scenario.StepAction.Verb;
import io.lifeboat.cluster.scenario.StepKinds.Context;
import io.lifeboat.cluster.scenario.StepKinds.Kind;
import io.lifeboat.cluster.scenario.Target.ByRole;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives a step from the description of its command: target, parameters and duration. */
final class DescribedSteps {
  private static final String PAUSE = "pauseMs";

  /** Reads a field that is not a number. */
  interface FieldReader {
    @Nullable Object read(Fields step) throws BadScenarioException;
  }

  private DescribedSteps() {}

  static Kind of(CommandKind kind) {
    return new Kind(
        fields(kind.description(), List.of()),
        (step, context) -> read(kind, Arguments.NONE, step, context));
  }

  /** A step with one more field, which has the name of the record's component. */
  static Kind of(CommandKind kind, String field, FieldReader reader) {
    return new Kind(
        fields(kind.description(), List.of(field)),
        (step, context) ->
            read(kind, Arguments.NONE.with(field, reader.read(step)), step, context));
  }

  private static List<String> fields(Description description, List<String> others) {
    List<String> fields = new ArrayList<>();
    if (description.targets().isNode()) {
      fields.add(StepKinds.TARGET);
    }
    fields.addAll(others);
    description.parameters().forEach(parameter -> fields.add(parameter.name()));
    if (description.requires(Precondition.INTACT_MAJORITY)) {
      fields.add(Arguments.EVEN_IF_LAST);
    }
    if (description.hasDuration()) {
      fields.add(Arguments.DURATION);
    }
    return fields;
  }

  private static StepAction read(CommandKind kind, Arguments others, Fields step, Context context)
      throws BadScenarioException {
    Target target = kind.description().targets().isNode() ? readTarget(kind, step, context) : null;
    Arguments numbers = readParameters(kind.description(), step, context);
    long durationMs = context.readDuration(step);
    Arguments arguments =
        numbers
            .with(others)
            .with(Arguments.EVEN_IF_LAST, step.yesOrNo(Arguments.EVEN_IF_LAST, false))
            .with(Arguments.DURATION, durationMs);
    if (target == null) {
      return new StepAction.Fixed(kind.create(arguments));
    }
    if (kind == CommandKind.RESTART && numbers.values().get(PAUSE) instanceof Number pause) {
      return new StepAction.Restart(target, pause.longValue());
    }
    // Programs that read a parsed step expect a verb wherever there is one.
    return Stream.of(Verb.values())
        .filter(verb -> verb.kind == kind)
        .<StepAction>map(verb -> new StepAction.OnNodes(verb, target, durationMs))
        .findFirst()
        .orElse(
            new StepAction.OnEach(
                target, node -> kind.create(arguments.with(Arguments.NODE, node))));
  }

  static Arguments readParameters(Description description, Fields step, Context context)
      throws BadScenarioException {
    Arguments arguments = Arguments.NONE;
    for (Parameter parameter : description.parameters()) {
      arguments = arguments.with(parameter.name(), readNumber(parameter, step, context));
    }
    return arguments;
  }

  private static Number readNumber(Parameter parameter, Fields step, Context context)
      throws BadScenarioException {
    String name = parameter.name();
    Double fallback = parameter.fallback();
    if (fallback != null && !step.has(name)) {
      return fallback;
    }
    if (!parameter.isWhole()) {
      return step.number(name, parameter.min(), parameter.max());
    }
    // A node must start again before the scenario ends.
    long max = name.equals(PAUSE) ? context.remainingMs() : (long) parameter.max();
    return step.wholeNumber(name, (long) parameter.min(), max);
  }

  private static Target readTarget(CommandKind kind, Fields step, Context context)
      throws BadScenarioException {
    boolean isOmitted = !step.has(StepKinds.TARGET);
    return switch (kind) {
      case STEP_DOWN ->
          isOmitted ? new Target(List.of(ByRole.LEADER)) : context.readTarget(step, Target.RUNNING);
      case FORCE_ELECTION ->
          isOmitted
              ? new Target(List.of(ByRole.FOLLOWER))
              : context.readTarget(step, Target.RUNNING);
      case BRIDGE ->
          requireOne(
              step,
              context.readTarget(step, Target.ONE_RUNNING),
              FileError.ONE_NODE.of(),
              FileError.ONE_NAME_OR_ROLE.of());
      case TRANSFER_LEADERSHIP ->
          requireOne(
              step,
              context.readTarget(step, EnumSet.of(ByRole.FOLLOWER)),
              FileError.ONE_NEW_LEADER.of(),
              FileError.ONE_NAME_OR.of("\"follower\""));
      case REPAIR_RECORDS -> context.readTarget(step, Target.DOWN);
      default -> context.readTarget(step, roles(kind.description()));
    };
  }

  private static Target requireOne(Fields step, Target target, Phrase error, Phrase expected)
      throws BadScenarioException {
    if (target.selectors().size() != 1) {
      throw step.problem(step.place(StepKinds.TARGET), error, expected);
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
