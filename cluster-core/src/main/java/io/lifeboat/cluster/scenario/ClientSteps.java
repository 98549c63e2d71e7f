package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.KeyLimits;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.format.Alternatives;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.RetryMode;
import io.lifeboat.cluster.scenario.StepKinds.Context;
import io.lifeboat.cluster.scenario.StepKinds.Kind;
import io.lifeboat.cluster.text.FileError;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Steps that read, write, or change the load. */
final class ClientSteps {
  private static final Property<Shape.AnyText> KEY =
      text("key", FileError.TEXT_OF, 1, KeyLimits.MAX_KEY_CHARS);

  /** No cluster takes more characters. The one that runs the step counts the bytes. */
  private static final Property<Shape.AnyText> VALUE =
      text("value", FileError.TEXT_OF, 0, KeyLimits.MAX_BYTES);

  private static final Property<Shape.AnyText> EXPECTED_TEXT =
      text("expectValue", FileError.TEXT_OR_NOTHING, 0, KeyLimits.MAX_BYTES);
  private static final Property<Shape.AnyOf> EXPECTED =
      Property.of(EXPECTED_TEXT.name(), Shape.AnyOf.of(EXPECTED_TEXT.shape(), new Shape.Null()))
          .optional();
  private static final Property<Shape.Words<RequestPriority>> PRIORITY =
      Property.constant("priority", RequestPriority.class).optional();
  private static final Property<Shape.Words<RetryMode>> RETRIES =
      Property.constant("retries", RetryMode.class).optional();
  private static final Property<Shape.Whole> SEARCHES =
      Property.whole("searchPercent", 0, 100).optional();

  static final Kind WORKLOAD = Kind.fixed(ClusterFields.OF_WORKLOAD, ClientSteps::parseWorkload);
  static final Kind WRITE = Kind.fixed(List.of(KEY, VALUE, PRIORITY), ClientSteps::parseWrite);
  static final Kind READ =
      Kind.fixed(
          List.of(KEY, EXPECTED, PRIORITY),
          (step, _) -> new OperatorCommand.ClientRead(step.anyText(KEY), parsePriority(step)));
  static final Kind LOCAL_READ =
      Kind.fixed(
          List.of(StepFields.NODE, KEY, EXPECTED),
          (step, context) ->
              new OperatorCommand.LocalRead(
                  context.readNode(step, StepFields.NODE), step.anyText(KEY)));
  static final Kind OVERLOAD = overloadKind();
  static final Kind BURST = burstKind();

  private ClientSteps() {}

  private static Property<Shape.AnyText> text(String name, FileError what, int least, int most) {
    return Property.of(name, new Shape.AnyText(what.of(least, most), least, most));
  }

  /** The factor comes first, because a step in a terminal may leave out the names of its fields. */
  private static Kind overloadKind() {
    Kind described =
        DescribedSteps.of(
            CommandType.of(NemesisCommand.Overload.class),
            List.of(RETRIES, SEARCHES),
            ClientSteps::readClients);
    return new Kind(
        parametersAnd(
            CommandType.of(NemesisCommand.Overload.class), RETRIES, StepFields.DURATION, SEARCHES),
        described.reader());
  }

  private static Arguments readClients(ObjectReader step) {
    return Arguments.NONE
        .with(RETRIES.name(), step.has(RETRIES) ? step.word(RETRIES) : null)
        .with(
            SEARCHES.name(),
            step.has(SEARCHES) ? (Integer) (int) step.wholeNumber(SEARCHES) : null);
  }

  /** An endless burst would keep the load from stopping. */
  private static Kind burstKind() {
    Property<?> duration = Property.of(Arguments.DURATION, StepFields.DURATION.shape());
    Kind described = DescribedSteps.of(CommandType.of(NemesisCommand.LoadBurst.class));
    return new Kind(
            parametersAnd(CommandType.of(NemesisCommand.LoadBurst.class), duration),
            described.reader())
        .checking((step, _) -> step.required(duration.name(), FileError.NUMBER_FOR_BURST.of()));
  }

  private static List<Property<?>> parametersAnd(CommandType kind, Property<?>... others) {
    return Stream.concat(
            DescribedSteps.parameterFields(kind.description()).stream(), Stream.of(others))
        .toList();
  }

  private static Command parseWorkload(ObjectReader step, Context context) {
    context.workload = ClusterFields.workload(step, context.workload);
    return new OperatorCommand.SetWorkload(context.workload);
  }

  private static Command parseWrite(ObjectReader step, Context context) {
    String value = step.anyText(VALUE);
    return new OperatorCommand.ClientWrite(step.anyText(KEY), value, parsePriority(step));
  }

  private static @Nullable RequestPriority parsePriority(ObjectReader step) {
    return step.has(PRIORITY) ? step.word(PRIORITY) : null;
  }

  static Step.@Nullable ExpectedValue parseExpectedValue(
      ObjectReader step, Step.Expectation expectation) {
    if (!step.has(EXPECTED)) {
      return null;
    }
    if (expectation == Step.Expectation.FAIL) {
      step.report(
          step.place(EXPECTED), FileError.REFUSED_READ.of(), Alternatives.anyOf(List.of("ok")));
    }
    return step.value(EXPECTED).orElseThrow() instanceof Located.Null
        ? new Step.ExpectedValue(null)
        : new Step.ExpectedValue(step.anyText(EXPECTED_TEXT));
  }
}
