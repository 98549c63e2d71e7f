package io.lifeboat.console.application.check;

import io.lifeboat.cluster.format.JsonSchema;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ScenarioFormat;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.training.demo.DemoParser;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.incident.IncidentParser;
import io.lifeboat.console.application.training.rehearsal.CureParser;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of JSON files that people write for a run. */
public enum FileKind {
  SCENARIO,
  /** A drill, which may be an incident. */
  DRILL,
  DEMONSTRATION;

  /** All that such a file may contain. */
  Shape.Obj shape() {
    return switch (this) {
      case SCENARIO -> ScenarioFormat.SHAPE;
      case DRILL -> wholeDrill();
      case DEMONSTRATION -> DemoParser.SHAPE;
    };
  }

  private static Shape.Obj wholeDrill() {
    Map<Property<?>, Property<?>> described =
        Map.of(DrillParser.CURE, CureParser.CURE, DrillParser.INCIDENT, IncidentParser.INCIDENT);
    return Shape.Obj.of(DrillParser.SHAPE.what())
        .with(
            DrillParser.SHAPE.properties().stream()
                .<Property<?>>map(each -> described.getOrDefault(each, each))
                .toList());
  }

  public String schema() {
    return JsonSchema.of("Lifeboat " + EnumNames.kebabCase(this), shape());
  }

  public int maxKib() {
    return switch (this) {
      case SCENARIO -> ScenarioParser.MAX_KIB;
      case DRILL -> DrillParser.MAX_KIB;
      case DEMONSTRATION -> DemoParser.MAX_KIB;
    };
  }

  /**
   * The kind that knows the most of the document's fields; empty if none knows more than another.
   */
  public static Optional<FileKind> recognise(Located document) {
    List<FileKind> ranked =
        Stream.of(values())
            .sorted(Comparator.comparingLong(kind -> -kind.knownFields(document)))
            .toList();
    return Optional.of(ranked.getFirst())
        .filter(best -> best.knownFields(document) > ranked.get(1).knownFields(document));
  }

  private long knownFields(Located document) {
    return fieldsOf(document).stream().filter(shape().names()::contains).count();
  }

  static Set<String> fieldsOf(Located document) {
    return document instanceof Located.Obj object ? object.fields().keySet() : Set.of();
  }
}
