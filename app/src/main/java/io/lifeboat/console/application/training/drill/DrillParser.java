package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Fields;
import io.lifeboat.cluster.scenario.JsonText;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.drill.Drill.ExpectedAction;
import io.lifeboat.console.application.training.drill.Drill.InitialCluster;
import io.lifeboat.console.application.training.drill.Drill.Limits;
import io.lifeboat.console.application.training.drill.Drill.Penalties;
import io.lifeboat.console.application.training.drill.Drill.Rule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads drill files strictly. An error is reported with file, line, column and what was expected.
 * The format is documented in docs/reference/drill-files.md.
 */
public final class DrillParser {
  static final int MAX_KIB = 256;
  static final int MAX_MARGIN = 4;
  public static final int MAX_TEXT_CHARS = BilingualText.MAX_CHARS;
  public static final int MAX_POINTS = 100;
  public static final long MAX_TIME_MS = 3_600_000;

  public static final long LEAST_TIME_MS = 10_000;
  private static final long PREPARATION_MS = 60_000;
  private static final int MAX_STEPS = 50;
  public static final int MAX_MALFUNCTIONS = 20;
  private static final int MAX_ACTIONS = 30;
  public static final int MAX_SECTION = 200;
  public static final int MAX_HINTS = 5;
  public static final long LEAST_TASK_MS = 1_000;

  private static final List<String> FIELDS =
      List.of(
          "id",
          "grade",
          "title",
          "story",
          "complaint",
          "conceal",
          "cluster",
          "preparation",
          "malfunctions",
          "tasks",
          "checklist",
          "actions",
          "limits",
          "penalties",
          "passPercent",
          "cure",
          "rule",
          "solution",
          "incident");

  private static final List<String> CLUSTER =
      List.of(
          "nodes",
          "algorithm",
          "engine",
          "processes",
          "electionTimeoutMs",
          "heartbeatMs",
          "flushOnCommit",
          "segmentKb",
          "workload",
          "tolerance",
          "policy");

  private final String file;
  private final String text;

  private DrillParser(String file, String text) {
    this.file = file;
    this.text = text;
  }

  /**
   * Reads a drill from a file.
   *
   * @throws IOException when the file cannot be read
   */
  public static Drill load(Path path) throws IOException, BadScenarioException {
    try (InputStream in = Files.newInputStream(path)) {
      return read(path.toString(), in);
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
    return new DrillParser(file, text).parseDrill(Located.parse(file, text));
  }

  private Drill parseDrill(Located document) throws BadScenarioException {
    Fields fields = new Fields(file, document, FileError.A_DRILL.of(), FIELDS);
    String id = fields.name("id");
    Difficulty grade = fields.constant("grade", Difficulty.class);
    BilingualText title = BilingualText.read(file, fields, "title", MAX_TEXT_CHARS);
    BilingualText story = BilingualText.read(file, fields, "story", MAX_TEXT_CHARS);
    if (fields.has("complaint")) {
      BilingualText.read(file, fields, "complaint", MAX_TEXT_CHARS);
    }
    InitialCluster beginning = parseInitialCluster(fields);
    Limits limits = parseLimits(fields);
    List<Step> preparation =
        parseSteps(
            fields,
            "preparation",
            0,
            new StepKinds.Context(beginning.nodes(), PREPARATION_MS, beginning.workload()));
    List<MalfunctionPool> malfunctions = parseMalfunctions(fields, beginning, limits);
    List<DrillTask> tasks = new TaskReader(file, malfunctions, limits).read(fields);
    return new Drill(
        id,
        text,
        grade,
        title,
        story,
        fields.has("conceal") ? fields.constant("conceal", Concealment.class) : Concealment.NOTHING,
        beginning,
        preparation,
        malfunctions,
        tasks,
        parseGoals(fields),
        parseActions(fields),
        limits,
        parsePenalties(fields),
        (int) fields.wholeNumber("passPercent", 1, 100, Drill.USUAL_PASS_PERCENT),
        fields.has("incident"),
        parseRule(fields),
        parseSolution(fields));
  }

  private InitialCluster parseInitialCluster(Fields fields) throws BadScenarioException {
    Fields cluster = fields.object("cluster", FileError.DRILL_CLUSTER.of(), CLUSTER);
    int electionTimeoutMs = ScenarioParser.electionTimeoutMs(cluster);
    WorkloadSettings workload = ScenarioParser.workload(file, cluster);
    return new InitialCluster(
        ScenarioParser.nodes(cluster),
        electionTimeoutMs,
        ScenarioParser.heartbeatMs(cluster, electionTimeoutMs),
        cluster.yesOrNo("flushOnCommit", false),
        ScenarioParser.segmentKb(cluster),
        workload,
        cluster.has("tolerance")
            ? cluster.constant("tolerance", ToleranceLevel.class)
            : ToleranceLevel.LOW,
        cluster.has("policy") ? cluster.policy("policy") : null,
        ScenarioParser.engine(cluster),
        ScenarioParser.hosting(cluster));
  }

  private List<Step> parseSteps(Fields fields, String field, int least, StepKinds.Context context)
      throws BadScenarioException {
    List<Step> steps = new ArrayList<>();
    if (least == 0 && !fields.has(field)) {
      return steps;
    }
    var expected = FileError.LIST_FROM_TO.of(least, MAX_STEPS, FileError.STEPS.of());
    for (Located step : fields.list(field, expected, least, MAX_STEPS)) {
      steps.add(StepKinds.read(file, step, context));
    }
    return steps;
  }

  // Malfunctions

  private List<MalfunctionPool> parseMalfunctions(
      Fields fields, InitialCluster beginning, Limits limits) throws BadScenarioException {
    List<MalfunctionPool> draws = new ArrayList<>();
    var expected = FileError.LIST_FROM_TO.of(1, MAX_MALFUNCTIONS, FileError.MALFUNCTIONS.of());
    for (Located each : fields.list("malfunctions", expected, 1, MAX_MALFUNCTIONS)) {
      if (Fields.open(file, each, FileError.A_MALFUNCTION.of()).has("of")) {
        Fields draw = new Fields(file, each, FileError.A_DRAW.of(), List.of("draw", "of"));
        List<Malfunction> set = new ArrayList<>();
        for (Located one :
            draw.list(
                "of",
                FileError.LIST_AT_LEAST.of(2, FileError.MALFUNCTIONS.of()),
                2,
                MAX_MALFUNCTIONS)) {
          set.add(parseMalfunction(one, beginning, limits));
        }
        draws.add(new MalfunctionPool((int) draw.wholeNumber("draw", 1, set.size(), 1), set));
      } else {
        draws.add(MalfunctionPool.always(parseMalfunction(each, beginning, limits)));
      }
    }
    return draws;
  }

  private Malfunction parseMalfunction(Located value, InitialCluster beginning, Limits limits)
      throws BadScenarioException {
    Fields fields =
        new Fields(
            file, value, FileError.A_MALFUNCTION.of(), List.of("kind", "steps", "repairedAfterMs"));
    MalfunctionKind kind = fields.constant("kind", MalfunctionKind.class);
    StepKinds.Context context =
        new StepKinds.Context(beginning.nodes(), limits.timeMs(), beginning.workload());
    return new Malfunction(
        kind,
        parseSteps(fields, "steps", 1, context),
        fields.wholeNumber("repairedAfterMs", 0, limits.timeMs(), 0));
  }

  // Scoring

  private static @Nullable Goals parseGoals(Fields fields) throws BadScenarioException {
    if (!fields.has("checklist")) {
      return null;
    }
    Fields list =
        fields.object("checklist", FileError.CHECKLIST.of(), List.of("tolerates", "loss"));
    return new Goals(
        list.has("tolerates") ? (Integer) (int) list.wholeNumber("tolerates", 0, MAX_MARGIN) : null,
        list.has("loss") ? list.constant("loss", Goals.Loss.class) : Goals.Loss.NONE);
  }

  private List<ExpectedAction> parseActions(Fields fields) throws BadScenarioException {
    List<ExpectedAction> needed = new ArrayList<>();
    if (!fields.has("actions")) {
      return needed;
    }
    var expected = FileError.LIST_AT_MOST.of(MAX_ACTIONS, FileError.ACTIONS.of());
    for (Located each : fields.list("actions", expected, 0, MAX_ACTIONS)) {
      Fields action = new Fields(file, each, FileError.AN_ACTION.of(), List.of("do", "on"));
      needed.add(
          new ExpectedAction(
              action.word("do", CommandNames.ALL),
              action.has("on")
                  && action.word("on", List.of("broken", "anywhere")).equals("anywhere")));
    }
    return needed;
  }

  private Limits parseLimits(Fields fields) throws BadScenarioException {
    Fields limits =
        fields.object("limits", FileError.LIMITS.of(), List.of("timeMs", "abortWhenDataAtRisk"));
    return new Limits(
        limits.wholeNumber("timeMs", LEAST_TIME_MS, MAX_TIME_MS),
        limits.yesOrNo("abortWhenDataAtRisk", true));
  }

  private Penalties parsePenalties(Fields fields) throws BadScenarioException {
    Penalties usual = Drill.USUAL_PENALTIES;
    if (!fields.has("penalties")) {
      return usual;
    }
    Fields given =
        fields.object(
            "penalties",
            FileError.PENALTIES.of(),
            List.of(
                "unnecessaryAction",
                "mostForActions",
                "wrongDiagnosis",
                "mostForDiagnoses",
                "quorumEndangered",
                "safetyLever"));
    return new Penalties(
        parsePoints(given, "unnecessaryAction", usual.unnecessaryAction()),
        parsePoints(given, "mostForActions", usual.mostForActions()),
        parsePoints(given, "wrongDiagnosis", usual.wrongDiagnosis()),
        parsePoints(given, "mostForDiagnoses", usual.mostForDiagnoses()),
        parsePoints(given, "quorumEndangered", usual.quorumEndangered()),
        parsePoints(given, "safetyLever", usual.safetyLever()));
  }

  private static int parsePoints(Fields fields, String field, int otherwise)
      throws BadScenarioException {
    return (int) fields.wholeNumber(field, 0, MAX_POINTS, otherwise);
  }

  private Rule parseRule(Fields fields) throws BadScenarioException {
    Fields rule = fields.object("rule", FileError.RULE.of(), BilingualText.fields("section"));
    return new Rule(
        BilingualText.read(rule, MAX_TEXT_CHARS),
        rule.text("section", FileError.A_SECTION.of("\"Raft §5.2\""), MAX_SECTION));
  }

  private static List<String> parseSolution(Fields fields) throws BadScenarioException {
    List<String> lines = new ArrayList<>();
    if (fields.has("solution")) {
      Phrase expected = FileError.LIST_AT_MOST.of(MAX_STEPS, FileError.COMMAND_LINES.of());
      for (Located line : fields.list("solution", expected, 0, MAX_STEPS)) {
        if (!(line instanceof Located.Text text) || text.text().length() > MAX_TEXT_CHARS) {
          throw fields.wrong("solution", expected, line, line.place());
        }
        lines.add(text.text());
      }
    }
    return lines;
  }
}
