package io.lifeboat.console.application.training.drill.file;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.format.Alternatives;
import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.drill.file.Drill.Limits;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the tasks of a drill. They may refer to earlier parts of the file. */
final class TaskReader {
  private static final int MAX_TASKS = 20;
  private static final int MAX_CHARS = DrillParser.MAX_TEXT_CHARS;
  private static final long MAX_MS = DrillParser.MAX_TIME_MS;

  private static final Property<Shape.Whole> AT = Property.whole("atMs", 0, MAX_MS).optional();
  private static final Property<Shape.Whole> BROKEN =
      Property.whole("brokenMs", 0, MAX_MS).optional();
  private static final Property<Shape.Name> AFTER =
      Property.of("after", new Shape.Name()).optional();
  private static final List<Property<?>> TRIGGERS =
      List.of(AT, BROKEN, StandardReader.ALARMS, AFTER);
  private static final Property<Shape.Obj> CUE =
      Property.of(
          "cue",
          BilingualText.shape(
              FileError.A_CUE.of(), MAX_CHARS, TRIGGERS.toArray(Property<?>[]::new)));

  private static final Property<Shape.Whole> COST =
      Property.whole("cost", 0, DrillParser.MAX_POINTS, DrillParser.USUAL_HINT_COST);
  private static final Shape.Obj HINT = BilingualText.shape(FileError.A_HINT.of(), MAX_CHARS, COST);
  private static final Property<Shape.ListOf> HINTS =
      Property.list("hints", HINT, 0, DrillParser.MAX_HINTS, FileError.HINTS);

  private static final Property<Shape.Name> ID = Property.of("id", new Shape.Name());
  private static final Property<Shape.Tagged> STANDARD =
      Property.of("standard", StandardReader.SHAPE);
  private static final Property<Shape.Whole> POINTS =
      Property.whole("points", 0, DrillParser.MAX_POINTS);
  private static final Property<Shape.Obj> MET = BilingualText.property("met", MAX_CHARS);
  private static final Property<Shape.Obj> NOT_MET = BilingualText.property("notMet", MAX_CHARS);
  private static final Shape.Obj TASK =
      Shape.Obj.of(FileError.A_TASK.of(), ID, CUE, STANDARD, POINTS, MET, NOT_MET, HINTS);

  static final Property<Shape.ListOf> TASKS =
      Property.list("tasks", TASK, 1, MAX_TASKS, FileError.TASKS);

  private final StandardReader standards;
  private final Limits limits;
  private final Set<String> known = new LinkedHashSet<>();

  TaskReader(List<MalfunctionPool> malfunctions, Limits limits) {
    this.standards = new StandardReader(malfunctions, limits);
    this.limits = limits;
  }

  List<DrillTask> read(ObjectReader drill) {
    List<DrillTask> tasks = new ArrayList<>();
    for (Located value : drill.list(TASKS)) {
      tasks.add(readTask(ObjectReader.of(value, TASK, drill.mistakes())));
    }
    if (!tasks.isEmpty() && tasks.stream().allMatch(task -> task.points() == 0)) {
      drill.report(drill.place(TASKS), FileError.NO_POINTS.of(), FileError.SOME.of());
    }
    return tasks;
  }

  private DrillTask readTask(ObjectReader task) {
    String id = task.name(ID);
    Cue cue = readCue(task);
    if (!known.add(id)) {
      task.report(task.place(ID), FileError.TASK_TWICE.of(id), FileError.EACH_ONCE.of());
    }
    Optional<ObjectReader> given = task.tagged(STANDARD);
    Standard standard = given.map(standards::read).orElseGet(Standard.KeepData::new);
    return task.locate(
        new DrillTask(
            id,
            cue,
            standard,
            standard instanceof Standard.Timed ? standards.readLimitMs(given.orElseThrow()) : 0,
            BilingualText.read(task, MET),
            BilingualText.read(task, NOT_MET),
            task.list(HINTS).stream().map(each -> readHint(each, task.mistakes())).toList(),
            (int) task.wholeNumber(POINTS)),
        task.place(STANDARD));
  }

  private static DrillTask.Hint readHint(Located value, Mistakes mistakes) {
    ObjectReader hint = ObjectReader.of(value, HINT, mistakes);
    return new DrillTask.Hint((int) hint.wholeNumber(COST), BilingualText.read(hint));
  }

  /** A cue that is a plain string is given when the first malfunction starts. */
  private Cue readCue(ObjectReader task) {
    ObjectReader cue = task.object(CUE);
    long given = TRIGGERS.stream().filter(cue::has).count();
    if (given != 1 && task.value(CUE).orElse(null) instanceof Located.Obj) {
      Phrase triggers = Alternatives.anyOf(TRIGGERS.stream().map(Property::name).toList());
      cue.report(cue.place(), FileError.ONE_OF_CUE.of(triggers, given));
    }
    return new Cue(given == 0 ? new Cue.Broken(0) : readTrigger(cue), BilingualText.read(cue));
  }

  private Cue.When readTrigger(ObjectReader cue) {
    if (cue.has(AT)) {
      return new Cue.At(cue.wholeNumberUpTo(AT, limits.timeMs()));
    }
    if (cue.has(BROKEN)) {
      return new Cue.Broken(cue.wholeNumberUpTo(BROKEN, limits.timeMs()));
    }
    if (cue.has(StandardReader.ALARMS)) {
      return new Cue.Raised(ImmutableSet.copyOf(cue.words(StandardReader.ALARMS)));
    }
    if (known.isEmpty()) {
      cue.report(cue.place(AFTER), FileError.NO_TASK_BEFORE.of());
      return new Cue.Broken(0);
    }
    return new Cue.After(cue.word(AFTER, known));
  }
}
