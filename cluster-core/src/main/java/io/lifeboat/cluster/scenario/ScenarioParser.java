package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.model.WorkloadSettings.MAX_RATE;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.RequestMix;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reads scenario files strictly. A mistake is reported with file, line, column and what was
 * expected. The format is documented in docs/reference/scenarios.md.
 */
public final class ScenarioParser {
  /** An hour. */
  static final long MAX_DURATION_MS = 3_600_000;

  static final List<String> WORKLOAD_FIELDS =
      List.of(
          "enabled",
          "operationsPerSecond",
          "writePercent",
          "keys",
          "valueBytes",
          "criticalPercent",
          "batchPercent",
          "scanPercent",
          "localPercent");

  private static final List<String> FIELDS =
      List.of(
          "name",
          "description",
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
          "policy",
          "durationMs",
          "settleMs",
          "steps",
          "checks");

  public static final int MAX_KIB = 1024;
  private static final int MAX_STEPS = 1_000;
  private static final int MAX_CHECKS = 100;
  private static final int MAX_DESCRIPTION_CHARS = 1_000;
  private static final long MIN_DURATION_MS = 100;

  private final String file;

  private ScenarioParser(String file) {
    this.file = file;
  }

  /**
   * Reads a scenario from a file.
   *
   * @throws IOException when the file cannot be read
   */
  public static Scenario load(Path path) throws IOException, BadScenarioException {
    try (InputStream in = Files.newInputStream(path)) {
      return read(path.toString(), in);
    }
  }

  /**
   * Reads a scenario from a stream.
   *
   * @param file the name in error messages
   */
  public static Scenario read(String file, InputStream in)
      throws IOException, BadScenarioException {
    return parse(file, JsonText.read(file, in, MAX_KIB));
  }

  /**
   * Reads a scenario from text.
   *
   * @param file the name in error messages
   */
  public static Scenario parse(String file, String text) throws BadScenarioException {
    return new ScenarioParser(file).parseScenario(Located.parse(file, text));
  }

  /** Reads a scenario that was assembled from the parts of another file. */
  public static Scenario parse(String file, Located document) throws BadScenarioException {
    return new ScenarioParser(file).parseScenario(document);
  }

  private Scenario parseScenario(Located document) throws BadScenarioException {
    Fields fields = new Fields(file, document, FileError.A_SCENARIO.of(), FIELDS);
    String name = fields.name("name");
    int nodes = nodes(fields);
    int electionTimeoutMs = electionTimeoutMs(fields);
    int heartbeatMs = heartbeatMs(fields, electionTimeoutMs);
    WorkloadSettings workload = workload(file, fields);
    long durationMs = fields.wholeNumber("durationMs", MIN_DURATION_MS, MAX_DURATION_MS);
    return new Scenario(
        name,
        parseDescription(fields),
        nodes,
        electionTimeoutMs,
        heartbeatMs,
        fields.yesOrNo("flushOnCommit", false),
        segmentKb(fields),
        workload,
        parseTolerance(fields),
        fields.has("policy") ? fields.policy("policy") : null,
        durationMs,
        fields.wholeNumber("settleMs", 0, MAX_DURATION_MS, Scenario.DEFAULT_SETTLE_MS),
        parseSteps(fields, StepKinds.Context.ofScenario(nodes, durationMs, workload)),
        parseChecks(fields),
        engine(fields),
        hosting(fields));
  }

  private Map<String, String> parseDescription(Fields fields) throws BadScenarioException {
    if (!fields.has("description")) {
      return Map.of();
    }
    Fields languages =
        fields.object("description", FileError.A_DESCRIPTION.of(), List.of("en", "zh"));
    Map<String, String> description = new LinkedHashMap<>();
    description.put("en", languages.text("en", FileError.A_SENTENCE.of(), MAX_DESCRIPTION_CHARS));
    if (languages.has("zh")) {
      description.put("zh", languages.text("zh", FileError.A_SENTENCE.of(), MAX_DESCRIPTION_CHARS));
    }
    return description;
  }

  /** The algorithm of a scenario, a drill or a demonstration; Raft when the file names none. */
  public static Algorithm algorithm(Fields fields) throws BadScenarioException {
    return fields.has("algorithm") ? fields.constant("algorithm", Algorithm.class) : Algorithm.RAFT;
  }

  public static int nodes(Fields fields) throws BadScenarioException {
    return (int) fields.wholeNumber("nodes", 1, ClusterConfig.MAX_SIZE, ClusterConfig.DEFAULT_SIZE);
  }

  public static int electionTimeoutMs(Fields fields) throws BadScenarioException {
    return (int)
        fields.wholeNumber(
            "electionTimeoutMs",
            ClusterConfig.MIN_ELECTION_TIMEOUT_MS,
            ClusterConfig.MAX_ELECTION_TIMEOUT_MS,
            ClusterConfig.DEFAULT_ELECTION_TIMEOUT_MS);
  }

  public static int heartbeatMs(Fields fields, int electionTimeoutMs) throws BadScenarioException {
    int usualMs = electionTimeoutMs / ClusterConfig.HEARTBEATS_PER_TIMEOUT;
    return (int)
        fields.wholeNumber(
            "heartbeatMs", ClusterConfig.MIN_HEARTBEAT_MS, electionTimeoutMs / 2, usualMs);
  }

  public static int segmentKb(Fields fields) throws BadScenarioException {
    return (int)
        fields.wholeNumber(
            "segmentKb",
            ClusterConfig.MIN_SEGMENT_KB,
            ClusterConfig.MAX_SEGMENT_KB,
            ClusterConfig.DEFAULT_SEGMENT_KB);
  }

  /** The engine of a scenario or a drill; the usual one of its algorithm when it names none. */
  public static EngineKind engine(Fields fields) throws BadScenarioException {
    if (!fields.has("engine")) {
      return EngineKind.of(algorithm(fields));
    }
    EngineKind engine = fields.constant("engine", EngineKind.class);
    if (fields.has("algorithm") && algorithm(fields) != engine.algorithm()) {
      throw fields.problem(
          fields.place("engine"),
          FileError.ENGINE_RUNS.of(engine.word(), engine.algorithm().word()));
    }
    return engine;
  }

  /** Whether the nodes of a scenario or a drill are processes. */
  public static Hosting hosting(Fields fields) throws BadScenarioException {
    return fields.yesOrNo("processes", false) ? Hosting.PROCESSES : Hosting.THREADS;
  }

  private static ToleranceLevel parseTolerance(Fields fields) throws BadScenarioException {
    return fields.has("tolerance")
        ? fields.constant("tolerance", ToleranceLevel.class)
        : ToleranceLevel.LOW;
  }

  private static int parsePercent(Fields fields, String name, int before, int other)
      throws BadScenarioException {
    int percent = (int) fields.wholeNumber(name, 0, 100, before);
    if (percent + other > 100) {
      throw fields.problem(fields.place(name), FileError.MORE_THAN_ALL.of());
    }
    return percent;
  }

  private static RequestMix parseMix(Fields fields, RequestMix before) throws BadScenarioException {
    int critical = parsePercent(fields, "criticalPercent", before.criticalPercent(), 0);
    int batch = parsePercent(fields, "batchPercent", before.batchPercent(), critical);
    int scan = parsePercent(fields, "scanPercent", before.scanPercent(), 0);
    int local = parsePercent(fields, "localPercent", before.localPercent(), scan);
    return new RequestMix(critical, batch, scan, local);
  }

  /** The workload of a scenario or a drill; the default one when the file contains none. */
  public static WorkloadSettings workload(String file, Fields fields) throws BadScenarioException {
    WorkloadSettings usual = WorkloadSettings.DEFAULT;
    return fields.has("workload")
        ? workload(
            new Fields(
                file,
                fields.value("workload", Phrase.EMPTY),
                FileError.A_WORKLOAD.of(),
                WORKLOAD_FIELDS),
            usual)
        : usual;
  }

  /** A workload in which missing fields keep their earlier values. */
  static WorkloadSettings workload(Fields fields, WorkloadSettings before)
      throws BadScenarioException {
    return new WorkloadSettings(
        fields.yesOrNo("enabled", before.enabled()),
        (int) fields.wholeNumber("operationsPerSecond", 1, MAX_RATE, before.operationsPerSecond()),
        (int) fields.wholeNumber("writePercent", 0, 100, before.writePercent()),
        (int) fields.wholeNumber("keys", 1, 100_000, before.keys()),
        (int) fields.wholeNumber("valueBytes", 16, 65_536, before.valueBytes()),
        parseMix(fields, before.classes()));
  }

  private List<Step> parseSteps(Fields fields, StepKinds.Context context)
      throws BadScenarioException {
    List<Step> steps = new ArrayList<>();
    if (fields.has("steps")) {
      for (Located step :
          fields.list(
              "steps", FileError.LIST_AT_MOST.of(MAX_STEPS, FileError.STEPS.of()), 0, MAX_STEPS)) {
        steps.add(StepKinds.read(file, step, context));
      }
    }
    return steps;
  }

  private List<Check> parseChecks(Fields fields) throws BadScenarioException {
    List<Check> checks = new ArrayList<>();
    for (Located value : fields.list("checks", FileError.SOME_CHECKS.of(), 1, MAX_CHECKS)) {
      Check check = Checks.read(file, value);
      if (checks.stream().anyMatch(other -> other.name().equals(check.name()))) {
        throw fields.problem(
            value.place(), FileError.CHECK_TWICE.of(check.name()), FileError.EACH_ONCE.of());
      }
      checks.add(check);
    }
    return checks;
  }

  /** The entry for a word that was already checked. */
  static <T> T lookUp(Map<String, T> kinds, String word) {
    return Objects.requireNonNull(kinds.get(word));
  }
}
