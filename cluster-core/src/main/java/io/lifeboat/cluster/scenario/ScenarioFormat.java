package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.FileError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The fields of a scenario file. Like {@link ObjectReader}, it is not part of the supported Java
 * interface.
 */
public final class ScenarioFormat {
  private static final int MAX_STEPS = 1_000;
  private static final int MAX_CHECKS = 100;
  private static final int MAX_DESCRIPTION_CHARS = 1_000;
  private static final long MIN_DURATION_MS = 100;

  public static final Property<Shape.Name> NAME = Property.of("name", new Shape.Name());
  private static final Property<Shape.Text> ENGLISH = sentence("en");
  private static final Property<Shape.Text> CHINESE = sentence("zh").optional();
  private static final Property<Shape.Obj> DESCRIPTION =
      Property.of(
              "description",
              new Shape.Obj(FileError.A_DESCRIPTION.of(), List.of(ENGLISH, CHINESE), ENGLISH))
          .optional();
  public static final Property<Shape.Whole> DURATION =
      Property.whole("durationMs", MIN_DURATION_MS, ScenarioParser.MAX_DURATION_MS);
  private static final Property<Shape.Whole> SETTLE =
      Property.whole("settleMs", 0, ScenarioParser.MAX_DURATION_MS, Scenario.DEFAULT_SETTLE_MS);
  public static final Property<Shape.ListOf> STEPS =
      Property.list("steps", StepKinds.IN_SCENARIO, 0, MAX_STEPS, FileError.STEPS);
  public static final Property<Shape.ListOf> CHECKS =
      Property.list("checks", Checks.SHAPE, 1, MAX_CHECKS, FileError.SOME_CHECKS.of());

  public static final Shape.Obj SHAPE =
      Shape.Obj.of(FileError.A_SCENARIO.of(), NAME, DESCRIPTION)
          .with(ClusterFields.ALL)
          .with(List.of(DURATION, SETTLE, STEPS, CHECKS));

  private ScenarioFormat() {}

  private static Property<Shape.Text> sentence(String language) {
    return Property.text(language, FileError.A_SENTENCE.of(), MAX_DESCRIPTION_CHARS);
  }

  /** Reads as much as possible. After a mistake, the result must not be run. */
  public static Scenario read(Located document, Mistakes mistakes) {
    ObjectReader file = ObjectReader.of(document, SHAPE, mistakes);
    String name = file.name(NAME);
    SystemDescription system = ClusterFields.system(file);
    int nodes = ClusterFields.nodes(file, system);
    int electionTimeoutMs = ClusterFields.electionTimeoutMs(file, system);
    int heartbeatMs = ClusterFields.heartbeatMs(file, system, electionTimeoutMs);
    WorkloadSettings workload = ClusterFields.workload(file);
    long durationMs = file.wholeNumber(DURATION);
    return new Scenario(
        name,
        readDescription(file),
        nodes,
        electionTimeoutMs,
        heartbeatMs,
        file.yesOrNo(ClusterFields.FLUSH),
        (int) file.wholeNumber(ClusterFields.SEGMENT),
        workload,
        file.word(ClusterFields.TOLERANCE),
        file.policy(ClusterFields.POLICY),
        durationMs,
        file.wholeNumber(SETTLE),
        StepKinds.readAll(
            file.list(STEPS),
            StepKinds.Context.ofScenario(nodes, durationMs, workload).in(system),
            mistakes),
        readChecks(file),
        ClusterFields.engine(file),
        ClusterFields.hosting(file),
        system);
  }

  private static Map<String, String> readDescription(ObjectReader file) {
    Map<String, String> description = new LinkedHashMap<>();
    if (file.has(DESCRIPTION)) {
      ObjectReader languages = file.object(DESCRIPTION);
      description.put(ENGLISH.name(), languages.text(ENGLISH));
      if (languages.has(CHINESE)) {
        description.put(CHINESE.name(), languages.text(CHINESE));
      }
    }
    return description;
  }

  private static List<Check> readChecks(ObjectReader file) {
    Map<String, Check> checks = new LinkedHashMap<>();
    for (Located value : file.list(CHECKS)) {
      Checks.read(value, file.mistakes())
          .filter(check -> checks.putIfAbsent(check.name(), check) != null)
          .ifPresent(check ->
              file.report(
                  value.place(), FileError.CHECK_TWICE.of(check.name()), FileError.EACH_ONCE.of()));
    }
    return List.copyOf(checks.values());
  }

  /** The alarms that a check names. */
  public static List<String> alarmsOf(Check check) {
    return switch (check) {
      case Check.ExpectedBroken(Check inner) -> alarmsOf(inner);
      case Check.AlarmRaised raised -> raised.alarms();
      case AlarmNotRaised quiet -> quiet.alarms();
      default -> List.of();
    };
  }
}
