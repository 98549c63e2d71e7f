package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Fields;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.training.drill.Drill.Limits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the tasks of a drill. They may refer to earlier parts of the file. */
final class TaskReader {
  private static final int MAX_TASKS = 20;
  private static final int MAX_VALUE_CHARS = 256;
  private static final int MAX_NODES = 9;
  private static final long MAX_LATENCY_MS = 10_000;
  private static final long MAX_HELD_MS = 60_000;
  private static final String WITHIN = "withinMs";
  private static final String DO = "do";
  private static final String ALARMS = "alarms";
  private static final String FROM = "from";
  private static final String HELD = "heldMs";

  private static final Map<String, List<String>> STANDARDS = standards();

  private final String file;
  private final List<MalfunctionPool> malfunctions;
  private final Limits limits;
  private final Set<String> known = new LinkedHashSet<>();

  TaskReader(String file, List<MalfunctionPool> malfunctions, Limits limits) {
    this.file = file;
    this.malfunctions = malfunctions;
    this.limits = limits;
  }

  private static Map<String, List<String>> standards() {
    Map<String, List<String>> standards = new LinkedHashMap<>();
    standards.put("acknowledge", List.of(ALARMS, WITHIN));
    standards.put("diagnose", List.of("malfunction", WITHIN));
    standards.put("act", List.of("commands", "nodes", WITHIN));
    standards.put("read-value", List.of("key", "value", WITHIN));
    standards.put("level", List.of("levels", WITHIN));
    standards.put("queue-short", List.of(HELD, WITHIN));
    standards.put("restore-service", List.of(HELD, WITHIN));
    standards.put("nodes-running", List.of(HELD, WITHIN));
    standards.put("margin", List.of("least", HELD, WITHIN));
    standards.put("voters", List.of("count", "without", HELD, WITHIN));
    standards.put("leader", List.of("nodes", HELD, WITHIN));
    standards.put("latency", List.of("mostMs", HELD, WITHIN));
    standards.put("values-right", List.of(HELD, WITHIN));
    standards.put("replicas-agree", List.of(WITHIN));
    standards.put("nothing-broken", List.of(HELD, WITHIN));
    standards.put("key-has", List.of("key", "value", WITHIN));
    standards.put("key-names", List.of("key", "node", "once", WITHIN));
    standards.put("members", List.of("nodes", "without", FROM, "newIds", HELD, WITHIN));
    standards.put("has-space", List.of(HELD, WITHIN));
    standards.put("keep-serving", List.of("mostMs"));
    standards.put("keep-data", List.of());
    return standards;
  }

  List<DrillTask> read(Fields drill) throws BadScenarioException {
    List<DrillTask> tasks = new ArrayList<>();
    var expected = FileError.LIST_FROM_TO.of(1, MAX_TASKS, FileError.TASKS.of());
    for (Located value : drill.list("tasks", expected, 1, MAX_TASKS)) {
      tasks.add(readTask(value));
    }
    if (tasks.stream().allMatch(task -> task.points() == 0)) {
      throw drill.problem(drill.place("tasks"), FileError.NO_POINTS.of(), FileError.SOME.of());
    }
    return tasks;
  }

  private DrillTask readTask(Located value) throws BadScenarioException {
    Fields fields =
        new Fields(
            file,
            value,
            FileError.A_TASK.of(),
            List.of("id", "cue", "standard", "points", "met", "notMet", "hints"));
    String id = fields.name("id");
    Cue cue = readCue(fields);
    if (!known.add(id)) {
      throw fields.problem(
          fields.place("id"), FileError.TASK_TWICE.of(id), FileError.EACH_ONCE.of());
    }
    Located given = fields.value("standard", FileError.AN_OBJECT.of());
    Fields open = Fields.open(file, given, FileError.A_STANDARD.of());
    String word = open.word(DO, STANDARDS.keySet());
    List<String> allowed = new ArrayList<>(List.of(DO));
    allowed.addAll(Objects.requireNonNull(STANDARDS.get(word)));
    Fields standard = new Fields(file, given, FileError.THE_STANDARD.of(word), allowed);
    Standard asked = readRequirement(word, standard);
    return new DrillTask(
        id,
        cue,
        asked,
        asked instanceof Standard.Timed
            ? standard.wholeNumber(WITHIN, DrillParser.LEAST_TASK_MS, limits.timeMs())
            : 0,
        BilingualText.read(file, fields, "met", DrillParser.MAX_TEXT_CHARS),
        BilingualText.read(file, fields, "notMet", DrillParser.MAX_TEXT_CHARS),
        readHints(fields),
        (int) fields.wholeNumber("points", 0, DrillParser.MAX_POINTS));
  }

  private List<DrillTask.Hint> readHints(Fields fields) throws BadScenarioException {
    List<DrillTask.Hint> hints = new ArrayList<>();
    if (fields.has("hints")) {
      var expected = FileError.LIST_AT_MOST.of(DrillParser.MAX_HINTS, FileError.HINTS.of());
      for (Located value : fields.list("hints", expected, 0, DrillParser.MAX_HINTS)) {
        Fields hint = new Fields(file, value, FileError.A_HINT.of(), BilingualText.fields("cost"));
        hints.add(
            new DrillTask.Hint(
                (int) hint.wholeNumber("cost", 0, DrillParser.MAX_POINTS),
                BilingualText.read(hint, DrillParser.MAX_TEXT_CHARS)));
      }
    }
    return hints;
  }

  // Cues

  private Cue readCue(Fields task) throws BadScenarioException {
    Fields fields =
        task.object(
            "cue", FileError.A_CUE.of(), BilingualText.fields("atMs", "brokenMs", ALARMS, "after"));
    List<String> times = List.of("atMs", "brokenMs", ALARMS, "after");
    long given = times.stream().filter(fields::has).count();
    if (given != 1) {
      throw fields.problem(fields.place(), FileError.ONE_OF_CUE.of(Fields.anyOf(times), given));
    }
    return new Cue(readTrigger(fields), BilingualText.read(fields, DrillParser.MAX_TEXT_CHARS));
  }

  private Cue.When readTrigger(Fields fields) throws BadScenarioException {
    if (fields.has("atMs")) {
      return new Cue.At(fields.wholeNumber("atMs", 0, limits.timeMs()));
    }
    if (fields.has("brokenMs")) {
      return new Cue.Broken(fields.wholeNumber("brokenMs", 0, limits.timeMs()));
    }
    if (fields.has(ALARMS)) {
      return new Cue.Raised(readConstants(fields, ALARMS, AlarmKind.class));
    }
    if (known.isEmpty()) {
      throw fields.problem(fields.place("after"), FileError.NO_TASK_BEFORE.of());
    }
    return new Cue.After(fields.word("after", known));
  }

  // Standards

  private Standard readRequirement(String word, Fields fields) throws BadScenarioException {
    return switch (word) {
      case "acknowledge" ->
          new Standard.Acknowledge(
              fields.has(ALARMS) ? readConstants(fields, ALARMS, AlarmKind.class) : Set.of());
      case "diagnose" -> readDiagnosis(fields);
      case "act" ->
          new Standard.Act(
              readNames(fields, "commands", CommandNames.ALL),
              fields.has("nodes") ? readNodes(fields, "nodes") : Set.of());
      case "read-value" ->
          new Standard.ReadValue(
              fields.text("key", FileError.A_KEY.of(), MAX_VALUE_CHARS),
              fields.text("value", FileError.A_VALUE.of(), MAX_VALUE_CHARS));
      case "level" -> new Standard.Level(readConstants(fields, "levels", ServiceLevel.class));
      case "queue-short" -> new Standard.QueueShort(readHoldMs(fields));
      case "restore-service" -> new Standard.Restore(readHoldMs(fields));
      case "nodes-running" -> new Standard.NodesRunning(readHoldMs(fields));
      case "margin" ->
          new Standard.Margin(
              (int) fields.wholeNumber("least", 0, DrillParser.MAX_MARGIN), readHoldMs(fields));
      case "voters" -> readVoters(fields);
      case "leader" -> new Standard.Leader(readNodes(fields, "nodes"), readHoldMs(fields));
      case "latency" ->
          new Standard.Latency(fields.wholeNumber("mostMs", 1, MAX_LATENCY_MS), readHoldMs(fields));
      case "values-right" -> new Standard.ValuesRight(readHoldMs(fields));
      case "replicas-agree" -> new Standard.ReplicasAgree();
      case "nothing-broken" -> new Standard.NothingBroken(readHoldMs(fields));
      case "key-has" ->
          new Standard.KeyHas(
              readObservedKey(fields),
              fields.text("value", FileError.A_VALUE.of(), MAX_VALUE_CHARS));
      case "key-names" ->
          new Standard.KeyNames(
              readObservedKey(fields),
              fields.constant("node", Standard.KeyNames.Answer.class),
              fields.yesOrNo("once", false));
      case "members" ->
          new Standard.Members(
              readNodes(fields, "nodes"),
              fields.has("without") ? readNodes(fields, "without") : Set.of(),
              readOrigins(fields),
              fields.yesOrNo("newIds", false),
              readHoldMs(fields));
      case "has-space" -> new Standard.HasSpace(readHoldMs(fields));
      case "keep-serving" ->
          new Standard.KeepServing(fields.wholeNumber("mostMs", 0, limits.timeMs()));
      case "keep-data" -> new Standard.KeepData();
      default -> throw new IllegalArgumentException(word);
    };
  }

  private static Standard readVoters(Fields fields) throws BadScenarioException {
    return new Standard.Voters(
        (int) fields.wholeNumber("count", 1, MAX_NODES, 0),
        fields.has("without")
            ? fields.constant("without", Standard.Voters.Unwanted.class)
            : Standard.Voters.Unwanted.DOWN,
        readHoldMs(fields));
  }

  private Standard readDiagnosis(Fields fields) throws BadScenarioException {
    if (!fields.has("malfunction")) {
      return new Standard.Diagnose(null);
    }
    MalfunctionKind kind = fields.constant("malfunction", MalfunctionKind.class);
    boolean always =
        malfunctions.stream()
            .anyMatch(
                draw ->
                    draw.count() == draw.of().size()
                        && draw.of().stream().anyMatch(each -> each.kind() == kind));
    if (!always) {
      throw fields.problem(
          fields.place("malfunction"),
          FileError.NOT_CERTAIN.of(kind.word()),
          FileError.CERTAIN_OR_NONE.of("malfunction"));
    }
    return new Standard.Diagnose(kind);
  }

  private static String readObservedKey(Fields fields) throws BadScenarioException {
    Phrase expected = FileError.AN_OBSERVED_KEY.of(Fact.KeysObserved.PREFIX);
    String key = fields.text("key", expected, MAX_VALUE_CHARS);
    if (!key.startsWith(Fact.KeysObserved.PREFIX)) {
      throw fields.wrong("key", expected, fields.value("key", expected), fields.place("key"));
    }
    return key;
  }

  private static Set<NodeId> readNodes(Fields fields, String field) throws BadScenarioException {
    List<String> names =
        IntStream.rangeClosed(1, MAX_NODES).mapToObj(number -> "n" + number).toList();
    return readNames(fields, field, names).stream().map(NodeId::named).collect(Collectors.toSet());
  }

  private static Set<HistoryOrigin> readOrigins(Fields fields) throws BadScenarioException {
    if (!fields.has(FROM)) {
      return Set.of();
    }
    return fields.value(FROM, Phrase.EMPTY) instanceof Located.Text
        ? Set.of(fields.constant(FROM, HistoryOrigin.class))
        : readConstants(fields, FROM, HistoryOrigin.class);
  }

  private static long readHoldMs(Fields fields) throws BadScenarioException {
    return fields.wholeNumber(HELD, 0, MAX_HELD_MS, 2_000);
  }

  private static <E extends Enum<E>> Set<E> readConstants(
      Fields fields, String field, Class<E> type) throws BadScenarioException {
    Set<E> found = EnumSet.noneOf(type);
    List<String> names = new ArrayList<>();
    for (E constant : type.getEnumConstants()) {
      names.add(EnumNames.kebabCase(constant));
    }
    for (String word : readNames(fields, field, names)) {
      found.add(Enum.valueOf(type, word.toUpperCase(Locale.ROOT).replace('-', '_')));
    }
    return found;
  }

  private static List<String> readNames(Fields fields, String field, Collection<String> names)
      throws BadScenarioException {
    return fields.words(field, names, typed -> FileError.UNKNOWN_WORD.of(typed, field));
  }
}
