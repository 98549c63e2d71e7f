package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.drill.file.Drill.InitialCluster;
import io.lifeboat.console.application.training.drill.file.Drill.Limits;
import java.util.List;

/** Reads the malfunctions of a drill. */
record MalfunctionReader(InitialCluster initialCluster, Limits limits) {
  private static final int MAX = DrillParser.MAX_MALFUNCTIONS;

  private static final Property<Shape.Words<MalfunctionKind>> KIND =
      Property.constant("kind", MalfunctionKind.class);
  private static final Property<Shape.ListOf> STEPS = DrillSteps.property("steps", 1);
  private static final Property<Shape.Whole> REPAIRED_AFTER =
      Property.whole("repairedAfterMs", 0, DrillParser.MAX_TIME_MS, 0);
  private static final Property<Shape.Obj> REPORT =
      BilingualText.property("report", DrillParser.MAX_TEXT_CHARS).optional();
  private static final Shape.Obj MALFUNCTION =
      Shape.Obj.of(FileError.A_MALFUNCTION.of(), KIND, STEPS, REPAIRED_AFTER, REPORT);

  private static final Property<Shape.Whole> COUNT = Property.whole("draw", 1, MAX, 1);
  private static final Property<Shape.ListOf> OF =
      Property.list("of", MALFUNCTION, 1, MAX, FileError.MALFUNCTIONS);
  private static final Property<Shape.Whole> NONE = Property.whole("nonePercent", 0, 100, 0);
  private static final Shape.Obj DRAW = Shape.Obj.of(FileError.A_DRAW.of(), COUNT, OF, NONE);

  static final Property<Shape.ListOf> MALFUNCTIONS =
      Property.list(
          "malfunctions", Shape.AnyOf.of(MALFUNCTION, DRAW), 1, MAX, FileError.MALFUNCTIONS);

  List<MalfunctionPool> read(ObjectReader drill) {
    return drill.list(MALFUNCTIONS).stream().map(each -> readPool(each, drill.mistakes())).toList();
  }

  /** Other drills would have nothing to find on such a seed. */
  static void requireFault(ObjectReader drill, List<MalfunctionPool> pools) {
    if (!pools.isEmpty() && pools.stream().allMatch(pool -> pool.nonePercent() > 0)) {
      drill.report(drill.place(MALFUNCTIONS), FileError.MAY_DRAW_NONE.of(NONE.name()));
    }
  }

  private MalfunctionPool readPool(Located value, Mistakes mistakes) {
    if (!(value instanceof Located.Obj object && object.fields().containsKey(OF.name()))) {
      return MalfunctionPool.always(readMalfunction(value, mistakes));
    }
    ObjectReader draw = ObjectReader.of(value, DRAW, mistakes);
    List<Malfunction> set =
        draw.list(OF).stream().map(each -> readMalfunction(each, mistakes)).toList();
    return new MalfunctionPool(
        (int) draw.wholeNumberUpTo(COUNT, set.isEmpty() ? MAX : set.size()),
        set,
        (int) draw.wholeNumber(NONE));
  }

  private Malfunction readMalfunction(Located value, Mistakes mistakes) {
    ObjectReader fields = ObjectReader.of(value, MALFUNCTION, mistakes);
    MalfunctionKind kind = fields.word(KIND);
    StepKinds.Context context = initialCluster.stepContext(limits.timeMs());
    return fields.locate(
        new Malfunction(
            kind,
            DrillSteps.read(fields.list(STEPS), context, mistakes),
            fields.wholeNumberUpTo(REPAIRED_AFTER, limits.timeMs()),
            fields.has(REPORT) ? BilingualText.read(fields, REPORT) : null),
        fields.place(KIND));
  }
}
