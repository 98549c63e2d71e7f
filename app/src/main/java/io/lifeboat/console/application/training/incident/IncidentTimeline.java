package io.lifeboat.console.application.training.incident;

import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioFormat;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Assembles an incident's scenario: the drill's cluster, preparation and malfunctions, followed by
 * the cure. Every value keeps its place in the file, for error messages.
 */
final class IncidentTimeline {
  private static final long REST_MS = 2_000;
  private static final int MAX_STEPS = 100;

  static final Property<Shape.ListOf> CURE =
      Property.of(
          "cure",
          DrillParser.upTo("cure", StepKinds.IN_SCENARIO, MAX_STEPS, FileError.STEPS).shape());
  static final Property<Shape.Whole> DURATION =
      Property.whole("durationMs", 1, DrillParser.MAX_TIME_MS);

  private final Drill drill;
  private final ObjectReader document;
  private final ObjectReader incident;
  private final List<TimedStep> steps = new ArrayList<>();

  private record TimedStep(long atMs, Located step) {}

  IncidentTimeline(Drill drill, ObjectReader document, ObjectReader incident) {
    this.drill = drill;
    this.document = document;
    this.incident = incident;
  }

  /** When the drill's clock starts, on the scenario's clock. */
  long startMs() {
    return drill.preparation().isEmpty() ? 0 : drill.preparation().getLast().atMs() + REST_MS;
  }

  Scenario scenario() {
    addSteps(document.list(DrillParser.PREPARATION), 0);
    for (Located malfunction : document.list(DrillParser.MALFUNCTIONS)) {
      addSteps(stepsOf(malfunction), startMs());
    }
    addSteps(incident.list(CURE), startMs());
    steps.sort(Comparator.comparingLong(TimedStep::atMs));
    Located.Place place = incident.place();
    Located.Obj scenario =
        document.value(DrillParser.CLUSTER).orElse(null) instanceof Located.Obj cluster
            ? cluster
            : new Located.Obj(place, Map.of());
    long durationMs = startMs() + incident.wholeNumber(DURATION);
    List<Located> ordered = steps.stream().map(TimedStep::step).toList();
    List<Located> checks = incident.list(ScenarioFormat.CHECKS);
    scenario =
        with(
            scenario,
            ScenarioFormat.NAME,
            new Located.Text(document.place(DrillParser.ID), drill.id()));
    scenario =
        with(scenario, ScenarioFormat.DURATION, number(incident.place(DURATION), durationMs));
    scenario =
        with(
            scenario,
            ScenarioFormat.CHECKS,
            new Located.Arr(incident.place(ScenarioFormat.CHECKS), checks));
    scenario = with(scenario, ScenarioFormat.STEPS, new Located.Arr(place, ordered));
    return ScenarioFormat.read(scenario, incident.mistakes());
  }

  /** A draw has no steps of its own, and an incident cannot have one. */
  private List<Located> stepsOf(Located malfunction) {
    Phrase expected = FileError.LIST_AT_MOST.of(MAX_STEPS, FileError.STEPS.of());
    return ObjectReader.open(malfunction, FileError.A_MALFUNCTION.of(), document.mistakes())
        .list(
            Property.of("steps", new Shape.ListOf(StepKinds.IN_SCENARIO, 0, MAX_STEPS, expected)));
  }

  /** A step without a valid time stays after the one before it, and as it is written. */
  private void addSteps(List<Located> section, long offsetMs) {
    long atMs = offsetMs;
    for (Located each : section) {
      Located step = each;
      if (each instanceof Located.Obj object) {
        Located.Field time = object.fields().get(StepKinds.AT.name());
        if (time == null && each.equals(section.getFirst())) {
          step = with(object, StepKinds.AT, number(each.place(), atMs));
        } else if (time != null
            && time.value() instanceof Located.Num(Located.Place place, BigDecimal ms)
            && isTime(ms)) {
          atMs = offsetMs + ms.longValue();
          step = with(object, StepKinds.AT, number(place, atMs));
        }
      }
      steps.add(new TimedStep(atMs, step));
    }
  }

  private static boolean isTime(BigDecimal ms) {
    return ms.signum() >= 0
        && ms.doubleValue() <= DrillParser.MAX_TIME_MS
        && ms.stripTrailingZeros().scale() <= 0;
  }

  private static Located number(Located.Place place, long value) {
    return new Located.Num(place, BigDecimal.valueOf(value));
  }

  private static Located.Obj with(Located.Obj object, Property<?> property, Located value) {
    Map<String, Located.Field> fields = new LinkedHashMap<>(object.fields());
    fields.put(property.name(), new Located.Field(value.place(), value));
    return new Located.Obj(object.place(), fields);
  }
}
