package io.lifeboat.console.application.training.incident;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Fields;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.drill.DrillParser;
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
  private static final String AT = "atMs";
  private static final long REST_MS = 2_000;
  private static final int MAX_ITEMS = 100;

  private final String file;
  private final Drill drill;
  private final Fields document;
  private final Fields incident;

  private record TimedStep(long atMs, Located.Obj step) {}

  IncidentTimeline(String file, Drill drill, Fields document, Fields incident) {
    this.file = file;
    this.drill = drill;
    this.document = document;
    this.incident = incident;
  }

  /** When the drill's clock starts, on the scenario's clock. */
  long startMs() {
    return drill.preparation().isEmpty() ? 0 : drill.preparation().getLast().atMs() + REST_MS;
  }

  Scenario scenario() throws BadScenarioException {
    List<TimedStep> steps = new ArrayList<>();
    if (document.has("preparation")) {
      addSteps(steps, document, "preparation", 0);
    }
    for (Located malfunction : list(document, "malfunctions")) {
      addSteps(
          steps, Fields.open(file, malfunction, FileError.A_MALFUNCTION.of()), "steps", startMs());
    }
    addSteps(steps, incident, "cure", startMs());
    steps.sort(Comparator.comparingLong(TimedStep::atMs));

    Located.Obj scenario = (Located.Obj) document.value("cluster", FileError.AN_OBJECT.of());
    long durationMs = incident.wholeNumber("durationMs", 1, DrillParser.MAX_TIME_MS);
    scenario = with(scenario, "name", document.value("id", FileError.A_NAME.of()));
    scenario = with(scenario, "durationMs", number(incident, "durationMs", startMs() + durationMs));
    scenario = with(scenario, "checks", incident.value("checks", FileError.SOME_CHECKS.of()));
    List<Located> ordered = steps.stream().<Located>map(TimedStep::step).toList();
    return ScenarioParser.parse(
        file, with(scenario, "steps", new Located.Arr(incident.place(), ordered)));
  }

  private void addSteps(List<TimedStep> steps, Fields owner, String field, long offsetMs)
      throws BadScenarioException {
    for (Located each : list(owner, field)) {
      Fields step = Fields.open(file, each, FileError.A_STEP.of());
      long atMs = offsetMs + step.wholeNumber(AT, 0, DrillParser.MAX_TIME_MS);
      steps.add(new TimedStep(atMs, with((Located.Obj) each, AT, number(step, AT, atMs))));
    }
  }

  private static List<Located> list(Fields owner, String field) throws BadScenarioException {
    return owner.list(
        field, FileError.LIST_AT_MOST.of(MAX_ITEMS, FileError.STEPS.of()), 0, MAX_ITEMS);
  }

  private static Located number(Fields owner, String field, long value)
      throws BadScenarioException {
    return new Located.Num(owner.place(field), BigDecimal.valueOf(value));
  }

  private static Located.Obj with(Located.Obj object, String name, Located value) {
    Map<String, Located.Field> fields = new LinkedHashMap<>(object.fields());
    fields.put(name, new Located.Field(value.place(), value));
    return new Located.Obj(object.place(), fields);
  }
}
