package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.text.FileError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The steps of a preparation or a malfunction. Here, one write may stand for a series. */
final class DrillSteps {
  private static final Property<Shape.Whole> COUNT = Property.whole("count", 1, 500).optional();
  private static final Property<Shape.Whole> EVERY = Property.whole("everyMs", 10, 60_000, 20);
  private static final Shape.Tagged STEP =
      StepKinds.TIMED.map("drill-step", DrillSteps::withSeries);

  private DrillSteps() {}

  private static Shape.Obj withSeries(Shape.Obj step) {
    return step.equals(StepKinds.TIMED.kinds().get(CommandKind.CLIENT_WRITE.word()))
        ? step.with(List.of(COUNT, EVERY))
        : step;
  }

  static Property<Shape.ListOf> property(String name, int least) {
    int most = DrillParser.MAX_STEPS;
    return Property.list(
        name, STEP, least, most, FileError.LIST_FROM_TO.of(least, most, FileError.STEPS.of()));
  }

  static List<Step> read(List<Located> values, StepKinds.Context context, Mistakes mistakes) {
    List<Step> steps = new ArrayList<>();
    for (Located value : values) {
      ObjectReader.of(value, STEP, mistakes).ifPresent(fields -> add(fields, context, steps));
    }
    steps.sort(Comparator.comparingLong(Step::atMs));
    return steps;
  }

  private static void add(ObjectReader fields, StepKinds.Context context, List<Step> steps) {
    Step step = StepKinds.read(fields, context);
    if (!fields.has(COUNT)
        || !(step.action() instanceof StepAction.Fixed(OperatorCommand.ClientWrite first))) {
      steps.add(step);
      return;
    }
    long count = fields.wholeNumber(COUNT);
    long everyMs = fields.wholeNumber(EVERY);
    for (int i = 0; i < count; i++) {
      StepAction write =
          new StepAction.Fixed(
              new OperatorCommand.ClientWrite(
                  first.key() + (i + 1), first.value(), first.priority()));
      steps.add(
          fields.locate(
              new Step(step.atMs() + i * everyMs, step.word(), write, step.expect(), null, null),
              fields.place()));
    }
  }
}
