package io.lifeboat.console.application.check;

import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.text.JsonMappers;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** One step of each kind, with only its required fields, and files around it. */
final class SampleSteps {
  /** The steps on sites need two, of which one has the name that a text field gets. */
  private static final String SYSTEM =
      """
      "system": {"sites": [
        {"name": "main", "nodes": ["a1", "a2", "a3"], "clients": true},
        {"name": "x", "nodes": ["b1", "b2"], "roundTripMs": {"main": 1}}]}
      """;

  private SampleSteps() {}

  /** The kinds that all three kinds of file have. */
  static List<String> words() {
    return StepKinds.TIMED.kinds().keySet().stream()
        .filter(word -> !word.equals("revert"))
        .toList();
  }

  static String step(String word) {
    ObjectNode step = JsonMappers.ONE_LINE.createObjectNode();
    for (Property<?> field : StepKinds.TIMED.kinds().get(word).properties()) {
      if (field.isRequired()) {
        step.putPOJO(field.name(), valueOf(field));
      }
    }
    return switch (word) {
      case "add-node" -> step.put("node", "n6").toString();
      case "replace-node" -> step.put("with", "n6").toString();
      case "disturb-links" -> step.put("delayMs", 5).toString();
      default -> step.toString();
    };
  }

  private static Object valueOf(Property<?> field) {
    return switch (field.shape()) {
      case Shape.Whole number -> Math.max(1, number.least());
      case Shape.Flag _ -> true;
      case Shape.PolicyFile _ -> "conservative.lua";
      case Shape.ListOf _ -> List.of("n1", "rest");
      case Shape.AnyOf _ -> field.name().equals("to") ? "n3" : "n2";
      case Shape.Words<?> words -> words.meanings().keySet().iterator().next();
      default -> "x";
    };
  }

  static String file(FileKind kind, EngineKind engine, String steps) {
    // With a system, a schema accepts any name as a target.
    String system = steps.contains("\"site\"") ? ", " + SYSTEM : "";
    return switch (kind) {
      case SCENARIO ->
          """
          {"name": "s", "engine": "%s", "tolerance": "medium", "durationMs": 9000 %s,
           "steps": [%s], "checks": [{"name": "linearizable"}]}
          """
              .formatted(engine.word(), system, steps);
      case DRILL ->
          """
          {"id": "d", "grade": "basic", "title": "T", "story": "S", "rule": "R",
           "cluster": {"engine": "%s", "tolerance": "medium" %s}, "limits": {"timeMs": 60000},
           "preparation": [%s],
           "malfunctions": [{"kind": "node-killed", "steps": [{"do": "rearm"}]}],
           "tasks": [{"id": "t", "cue": "C", "standard": {"do": "keep-data"}, "points": 1,
                      "met": "M", "notMet": "N"}]}
          """
              .formatted(engine.word(), system, steps);
      case DEMONSTRATION ->
          """
          {"title": "T", "algorithm": "%s" %s, "parts": [{"say": "S", "do": [%s]}]}
          """
              .formatted(engine.algorithm().word(), system, steps);
    };
  }
}
