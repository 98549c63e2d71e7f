package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.cluster.text.FileError;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The fields that several kinds of steps share. */
final class StepFields {
  static final List<String> NODE_NAMES =
      IntStream.rangeClosed(1, ClusterConfig.MAX_SIZE).mapToObj(number -> "n" + number).toList();

  static final Property<Shape.AnyOf> NODE = node("node");
  static final Property<Shape.Text> SITE = Property.of(Arguments.SITE, Shape.Text.OWN_NAME);
  static final Property<Shape.Words<WorkerTarget>> WORKER =
      Property.constant(Arguments.WORKER, WorkerTarget.class);
  static final Property<Shape.Whole> DURATION =
      Property.whole(Arguments.DURATION, 1, ScenarioParser.MAX_DURATION_MS).optional();
  static final Property<Shape.Text> REASON =
      Property.text("reason", FileError.A_REASON.of(), 200).optional();

  private StepFields() {}

  static Property<Shape.AnyOf> node(String name) {
    return Property.of(name, Shape.AnyOf.of(Shape.Words.of(NODE_NAMES), Shape.Text.OWN_NAME));
  }

  static TargetParser.Field target(Set<Target.ByRole> roles) {
    return TargetParser.Field.of("target", roles, false);
  }

  static String readReason(ObjectReader step, String otherwise) {
    return step.has(REASON) ? step.text(REASON) : otherwise;
  }
}
