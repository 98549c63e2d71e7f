package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.ClusterFields;
import io.lifeboat.cluster.scenario.JsonText;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.SystemFiles;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.drill.file.Drill.ExpectedAction;
import io.lifeboat.console.application.training.drill.file.Drill.InitialCluster;
import io.lifeboat.console.application.training.drill.file.Drill.Limits;
import io.lifeboat.console.application.training.drill.file.Drill.Penalties;
import io.lifeboat.console.application.training.drill.file.Drill.Rule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads drill files strictly. An error is reported with file, line, column and what was expected;
 * further errors are its suppressed exceptions. The format is documented in
 * docs/reference/drill-files.md.
 */
public final class DrillParser {
  public static final int MAX_KIB = 256;
  static final int MAX_MARGIN = 4;
  public static final int MAX_TEXT_CHARS = BilingualText.MAX_CHARS;
  public static final int MAX_POINTS = 100;
  public static final long MAX_TIME_MS = 3_600_000;

  public static final long LEAST_TIME_MS = 10_000;
  private static final long PREPARATION_MS = 60_000;
  static final int MAX_STEPS = 50;
  public static final int MAX_MALFUNCTIONS = 20;
  private static final int MAX_ACTIONS = 30;
  public static final int MAX_SECTION = 200;
  public static final int MAX_HINTS = 5;
  public static final int USUAL_HINT_COST = 2;
  public static final long LEAST_TASK_MS = 1_000;

  public static final Property<Shape.Name> ID = Property.of("id", new Shape.Name());
  private static final Property<Shape.Words<Difficulty>> GRADE =
      Property.constant("grade", Difficulty.class);
  public static final Property<Shape.Obj> TITLE = BilingualText.property("title", MAX_TEXT_CHARS);
  private static final Property<Shape.Obj> STORY = BilingualText.property("story", MAX_TEXT_CHARS);
  public static final Property<Shape.Obj> COMPLAINT =
      BilingualText.property("complaint", MAX_TEXT_CHARS).optional();
  public static final Property<Shape.Obj> MITIGATION =
      BilingualText.property("mitigation", MAX_TEXT_CHARS).optional();
  private static final Property<Shape.Words<Concealment>> CONCEAL =
      Property.constant("conceal", Concealment.NOTHING);
  public static final Property<Shape.Obj> CLUSTER =
      Property.of("cluster", Shape.Obj.of(FileError.DRILL_CLUSTER.of()).with(ClusterFields.ALL));
  public static final Property<Shape.ListOf> PREPARATION = DrillSteps.property("preparation", 0);
  public static final Property<Shape.ListOf> MALFUNCTIONS = MalfunctionReader.MALFUNCTIONS;

  private static final Property<Shape.Whole> TOLERATES =
      Property.whole("tolerates", 0, MAX_MARGIN).optional();
  private static final Property<Shape.Words<Goals.Loss>> LOSS =
      Property.constant("loss", Goals.Loss.NONE);
  private static final Property<Shape.Obj> CHECKLIST =
      Property.of("checklist", Shape.Obj.of(FileError.CHECKLIST.of(), TOLERATES, LOSS)).optional();

  private static final Property<Shape.Words<String>> COMMAND =
      Property.word("do", CommandNames.ALL);
  private static final Property<Shape.Words<String>> ON =
      Property.word("on", List.of("broken", "anywhere")).optional();
  private static final Shape.Obj ACTION = Shape.Obj.of(FileError.AN_ACTION.of(), COMMAND, ON);
  private static final Property<Shape.ListOf> ACTIONS =
      upTo("actions", ACTION, MAX_ACTIONS, FileError.ACTIONS);

  private static final Property<Shape.Whole> TIME =
      Property.whole("timeMs", LEAST_TIME_MS, MAX_TIME_MS);
  private static final Property<Shape.Flag> ABORT = Property.flag("abortWhenDataAtRisk", true);
  private static final Property<Shape.Obj> LIMITS =
      Property.of("limits", Shape.Obj.of(FileError.LIMITS.of(), TIME, ABORT));

  /** In the order of the components of {@link Penalties}. */
  private static final List<Property<Shape.Whole>> PENALTY_POINTS =
      List.of(
          points("unnecessaryAction", Drill.USUAL_PENALTIES.unnecessaryAction()),
          points("mostForActions", Drill.USUAL_PENALTIES.mostForActions()),
          points("wrongDiagnosis", Drill.USUAL_PENALTIES.wrongDiagnosis()),
          points("mostForDiagnoses", Drill.USUAL_PENALTIES.mostForDiagnoses()),
          points("quorumEndangered", Drill.USUAL_PENALTIES.quorumEndangered()),
          points("safetyLever", Drill.USUAL_PENALTIES.safetyLever()));

  private static final Property<Shape.Obj> PENALTIES =
      Property.of("penalties", Shape.Obj.of(FileError.PENALTIES.of()).with(PENALTY_POINTS))
          .optional();
  private static final Property<Shape.Whole> PASS =
      Property.whole("passPercent", 1, 100, Drill.USUAL_PASS_PERCENT);

  private static final Property<Shape.Text> SECTION =
      Property.text("section", FileError.A_SECTION.of("\"Raft §5.2\""), MAX_SECTION).optional();
  private static final Property<Shape.Obj> RULE =
      Property.of("rule", BilingualText.shape(FileError.RULE.of(), MAX_TEXT_CHARS, SECTION));
  private static final Property<Shape.ListOf> SOLUTION =
      upTo(
          "solution",
          new Shape.Text(FileError.A_TEXT.of(), MAX_TEXT_CHARS),
          MAX_STEPS,
          FileError.COMMAND_LINES);

  /** Playing a drill needs neither of these two, so other parsers describe and read them. */
  public static final Property<Shape.Null> CURE = Property.of("cure", new Shape.Null()).optional();

  public static final Property<Shape.Null> INCIDENT =
      Property.of("incident", new Shape.Null()).optional();

  public static final Shape.Obj SHAPE =
      Shape.Obj.of(
          FileError.A_DRILL.of(),
          ID,
          GRADE,
          TITLE,
          STORY,
          COMPLAINT,
          MITIGATION,
          CONCEAL,
          CLUSTER,
          PREPARATION,
          MALFUNCTIONS,
          TaskReader.TASKS,
          CHECKLIST,
          ACTIONS,
          LIMITS,
          PENALTIES,
          PASS,
          CURE,
          RULE,
          SOLUTION,
          INCIDENT);

  private DrillParser() {}

  private static Property<Shape.Whole> points(String name, int usual) {
    return Property.whole(name, 0, MAX_POINTS, usual);
  }

  /** An optional list. */
  public static Property<Shape.ListOf> upTo(String name, Shape item, int most, FileError items) {
    return Property.list(name, item, 0, most, FileError.LIST_AT_MOST.of(most, items.of()));
  }

  /**
   * Reads a drill from a file.
   *
   * @throws IOException when the file cannot be read
   */
  public static Drill load(Path path) throws IOException, BadScenarioException {
    try (InputStream in = Files.newInputStream(path)) {
      return parse(
          path.toString(), SystemFiles.inline(path, JsonText.read(path.toString(), in, MAX_KIB)));
    }
  }

  /**
   * Reads a drill from a stream.
   *
   * @param file the name in error messages
   */
  public static Drill read(String file, InputStream in) throws IOException, BadScenarioException {
    return parse(file, JsonText.read(file, in, MAX_KIB));
  }

  /**
   * Reads a drill from text.
   *
   * @param file the name in error messages
   */
  public static Drill parse(String file, String text) throws BadScenarioException {
    Located document = Located.parse(file, text);
    return ObjectReader.strictly(
        file, mistakes -> read(text, ObjectReader.of(document, SHAPE, mistakes)));
  }

  /** Reads as much as possible. After a mistake, the result must not be played. */
  public static Drill read(String text, ObjectReader file) {
    String id = file.name(ID);
    Difficulty grade = file.word(GRADE);
    BilingualText title = BilingualText.read(file, TITLE);
    BilingualText story = BilingualText.read(file, STORY);
    Stream.of(COMPLAINT, MITIGATION)
        .filter(file::has)
        .forEach(field -> BilingualText.read(file, field));
    InitialCluster initialCluster = readCluster(file.object(CLUSTER));
    Limits limits = readLimits(file.object(LIMITS));
    List<Step> preparation =
        DrillSteps.read(
            file.list(PREPARATION), initialCluster.stepContext(PREPARATION_MS), file.mistakes());
    List<MalfunctionPool> malfunctions = new MalfunctionReader(initialCluster, limits).read(file);
    List<DrillTask> tasks = new TaskReader(malfunctions, limits).read(file);
    if (!tasks.isEmpty()
        && tasks.stream().noneMatch(task -> task.standard() instanceof Standard.Changed)) {
      MalfunctionReader.requireFault(file, malfunctions);
    }
    return new Drill(
        id,
        text,
        grade,
        title,
        story,
        file.word(CONCEAL),
        initialCluster,
        preparation,
        malfunctions,
        tasks,
        file.has(CHECKLIST) ? readGoals(file.object(CHECKLIST)) : null,
        readActions(file),
        limits,
        readPenalties(file.object(PENALTIES)),
        (int) file.wholeNumber(PASS),
        file.has(INCIDENT),
        file.has(MITIGATION),
        readRule(file.object(RULE)),
        readSolution(file));
  }

  private static InitialCluster readCluster(ObjectReader cluster) {
    SystemDescription system = ClusterFields.system(cluster);
    int electionTimeoutMs = ClusterFields.electionTimeoutMs(cluster, system);
    WorkloadSettings workload = ClusterFields.workload(cluster);
    return new InitialCluster(
        ClusterFields.nodes(cluster, system),
        electionTimeoutMs,
        ClusterFields.heartbeatMs(cluster, system, electionTimeoutMs),
        cluster.yesOrNo(ClusterFields.FLUSH),
        (int) cluster.wholeNumber(ClusterFields.SEGMENT),
        workload,
        cluster.word(ClusterFields.TOLERANCE),
        cluster.policy(ClusterFields.POLICY),
        ClusterFields.engine(cluster),
        ClusterFields.hosting(cluster),
        system);
  }

  private static Goals readGoals(ObjectReader checklist) {
    return new Goals(
        checklist.has(TOLERATES) ? (Integer) (int) checklist.wholeNumber(TOLERATES) : null,
        checklist.word(LOSS));
  }

  private static List<ExpectedAction> readActions(ObjectReader file) {
    return file.list(ACTIONS).stream()
        .map(each -> ObjectReader.of(each, ACTION, file.mistakes()))
        .map(action ->
            new ExpectedAction(
                action.word(COMMAND), action.has(ON) && action.word(ON).equals("anywhere")))
        .toList();
  }

  private static Limits readLimits(ObjectReader limits) {
    return new Limits(limits.wholeNumber(TIME), limits.yesOrNo(ABORT));
  }

  private static Penalties readPenalties(ObjectReader given) {
    int[] points =
        PENALTY_POINTS.stream().mapToInt(each -> (int) given.wholeNumber(each)).toArray();
    return new Penalties(points[0], points[1], points[2], points[3], points[4], points[5]);
  }

  private static Rule readRule(ObjectReader rule) {
    return new Rule(BilingualText.read(rule), rule.has(SECTION) ? rule.text(SECTION) : "");
  }

  private static List<String> readSolution(ObjectReader file) {
    List<String> lines = new ArrayList<>();
    for (Located line : file.list(SOLUTION)) {
      if (line instanceof Located.Text text && text.text().length() <= MAX_TEXT_CHARS) {
        lines.add(text.text());
      } else {
        file.report(
            line.place(),
            FileError.MUST_BE.of(SOLUTION.name(), SOLUTION.shape().expected(), line.describe()));
      }
    }
    return lines;
  }
}
