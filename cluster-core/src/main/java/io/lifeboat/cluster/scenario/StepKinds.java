package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.RetryMode;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a scenario file can use. Each is derived from the description of its command,
 * unless it has fields that a description cannot express.
 */
public final class StepKinds {
  static final String DO = "do";
  static final String AT = "atMs";
  static final String EXPECT = "expect";
  static final String TARGET = "target";
  private static final int MAX_REASON_CHARS = 200;
  private static final String WITHIN = "withinMs";
  private static final String WHEN = "when";
  private static final String WHEN_NODE = "whenNode";
  private static final String AWAIT_RECOVERY = "await-recovery";
  private static final String EXPECT_VALUE = "expectValue";
  private static final String KEY = "key";
  private static final String RETRIES = "retries";
  private static final String PRIORITY = "priority";
  private static final int MAX_KEY_CHARS = 256;
  private static final int MAX_VALUE_CHARS = 65_536;

  private static final Map<String, Kind> KINDS = kinds();

  private StepKinds() {}

  private static Map<String, Kind> kinds() {
    Map<String, Kind> kinds = new LinkedHashMap<>();
    for (CommandKind command : CommandKind.values()) {
      Kind kind = kindOf(command);
      if (kind != null) {
        kinds.put(command.word(), kind);
      }
    }
    kinds.put("cut-links", LinkSteps.CUT);
    kinds.put(
        AWAIT_RECOVERY,
        new Kind(
            List.of("ms"), (step, _) -> new StepAction.AwaitRecovery(Checks.recoveryLimit(step))));
    return kinds;
  }

  /** Null for a command that only the console gives. */
  private static @Nullable Kind kindOf(CommandKind command) {
    return switch (command) {
      case ACT_ON_MESSAGE, FIND_KEYS, INSPECT_LOG, INSPECT_RECORDS, ACTIVATE_POLICY, LOGBOOK ->
          null;
      case START_WITH_FLAGS -> DescribedSteps.of(command, "flags", StepKinds::parseFlags);
      case PARTITION -> LinkSteps.PARTITION;
      case MAJORITIES_RING -> LinkSteps.RING;
      case DISTURB_LINKS -> LinkSteps.DISTURB;
      case HOLD_MESSAGES -> LinkSteps.HOLD;
      case CATCH_MESSAGE -> LinkSteps.CATCH;
      case ADD_NODE -> MemberSteps.ADD;
      case REMOVE_NODE -> MemberSteps.REMOVE;
      case REPLACE_NODE -> MemberSteps.REPLACE;
      case RECOVER_QUORUM -> MemberSteps.RECOVER_QUORUM;
      // An endless burst would keep the load from stopping.
      case LOAD_BURST ->
          DescribedSteps.of(command)
              .checking(
                  (step, _) -> step.value(Arguments.DURATION, FileError.NUMBER_FOR_BURST.of()));
      case OVERLOAD -> overloadKind();
      case WORKLOAD -> Kind.fixed(ScenarioParser.WORKLOAD_FIELDS, StepKinds::parseWorkload);
      case CLIENT_WRITE -> Kind.fixed(List.of(KEY, "value", PRIORITY), StepKinds::parseWrite);
      case CLIENT_READ ->
          Kind.fixed(
              List.of(KEY, EXPECT_VALUE, PRIORITY),
              (step, _) -> new OperatorCommand.ClientRead(parseKey(step), parsePriority(step)));
      case LOCAL_READ -> Kind.fixed(List.of("node", KEY, EXPECT_VALUE), StepKinds::parseLocalRead);
      case DAMAGE_FILES ->
          DescribedSteps.of(command, "damage", step -> step.constant("damage", FileDamage.class));
      case CHANGE_STATE -> DescribedSteps.of(command, KEY, step -> parseOptionalKey(step, ""));
      case APPLY_WRONGLY -> DescribedSteps.of(command, KEY, step -> parseOptionalKey(step, null));
      case VERIFY_BACKUP -> backupKind(OperatorCommand.VerifyBackup::new);
      case RESTORE -> backupKind(OperatorCommand.RestoreBackup::new);
      case REVERT -> new Kind(List.of("step"), StepKinds::parseRevert);
      case HEAL_ALL -> DescribedSteps.of(command, "reason", step -> parseReason(step, "scenario"));
      case SWITCH -> SwitchSteps.SET;
      case FORCE_SWITCH -> SwitchSteps.FORCE;
      case CHOOSE_LEVEL -> SwitchSteps.CHOOSE_LEVEL;
      case SET_TOLERANCE ->
          DescribedSteps.of(command, "level", step -> step.constant("level", ToleranceLevel.class));
      default -> DescribedSteps.of(command);
    };
  }

  /** The factor comes first, because a step in a terminal may leave out the names of its fields. */
  private static Kind overloadKind() {
    Kind described =
        DescribedSteps.of(
            CommandKind.OVERLOAD,
            RETRIES,
            step -> step.has(RETRIES) ? step.constant(RETRIES, RetryMode.class) : null);
    return new Kind(List.of("factor", RETRIES, Arguments.DURATION), described.reader);
  }

  /** The names of all kinds of steps. */
  public static List<String> names() {
    return List.copyOf(KINDS.keySet());
  }

  /**
   * The fields of the kind of step with one of the {@link #names}, without those that all share.
   */
  public static List<String> fields(String name) {
    return List.copyOf(ScenarioParser.lookUp(KINDS, name).fields);
  }

  /** Reads one step. Changes that matter for later steps are kept in the context. */
  public static Step read(String file, Located value, Context context) throws BadScenarioException {
    Fields open = Fields.open(file, value, FileError.A_STEP.of());
    String word =
        open.word(
            DO,
            names().stream()
                .filter(name -> context.canWait || !name.equals(AWAIT_RECOVERY))
                .toList());
    Kind kind = ScenarioParser.lookUp(KINDS, word);
    List<String> allowed = new ArrayList<>(List.of(AT, DO));
    allowed.addAll(kind.fields);
    allowed.add(EXPECT);
    if (context.canWait) {
      allowed.addAll(List.of(WHEN, WHEN_NODE, WITHIN));
    }
    Fields step = new Fields(file, value, FileError.THE_STEP.of(word), allowed);
    Trigger when = parseTrigger(step, context);
    if (when == null || step.has(AT)) {
      context.atMs = parseStartTime(step, context);
    }
    StepAction action = kind.reader.read(step, context);
    context.steps++;
    Step.Expectation expectation = parseExpectation(step);
    return new Step(
        context.atMs, word, action, expectation, parseExpectedValue(step, expectation), when);
  }

  private static @Nullable Trigger parseTrigger(Fields step, Context context)
      throws BadScenarioException {
    if (!step.has(WHEN) && !step.has(WHEN_NODE) && !step.has(WITHIN)) {
      return null;
    }
    EventKind event = step.constant(WHEN, EventKind.class);
    context.event = event;
    return new Trigger(
        event,
        step.has(WHEN_NODE) ? context.readNode(step, WHEN_NODE) : null,
        step.wholeNumber(WITHIN, 1, ScenarioParser.MAX_DURATION_MS, Trigger.DEFAULT_WITHIN_MS));
  }

  private static long parseStartTime(Fields step, Context context) throws BadScenarioException {
    long at = step.wholeNumber(AT, 0, context.durationMs);
    if (at < context.atMs) {
      throw step.problem(
          step.place(AT),
          FileError.STEPS_IN_ORDER.of(),
          FileError.AT_LEAST_FOUND.of(AT, context.atMs, at));
    }
    return at;
  }

  private static Step.Expectation parseExpectation(Fields step) throws BadScenarioException {
    if (!step.has(EXPECT)) {
      return Step.Expectation.OK;
    }
    return step.constant(EXPECT, Step.Expectation.class);
  }

  private static Step.@Nullable ExpectedValue parseExpectedValue(
      Fields step, Step.Expectation expectation) throws BadScenarioException {
    if (!step.has(EXPECT_VALUE)) {
      return null;
    }
    if (expectation == Step.Expectation.FAIL) {
      throw step.problem(
          step.place(EXPECT_VALUE), FileError.REFUSED_READ.of(), Fields.anyOf(List.of("ok")));
    }
    Phrase expected = FileError.TEXT_OR_NOTHING.of(1, MAX_VALUE_CHARS);
    return step.value(EXPECT_VALUE, expected) instanceof Located.Null
        ? new Step.ExpectedValue(null)
        : new Step.ExpectedValue(step.text(EXPECT_VALUE, expected, MAX_VALUE_CHARS));
  }

  private static List<String> parseFlags(Fields step) throws BadScenarioException {
    return List.of(
        step.text("flags", FileError.SOME_FLAGS.of(), MAX_KEY_CHARS).strip().split("\\s+", -1));
  }

  private static Command parseWorkload(Fields step, Context context) throws BadScenarioException {
    context.workload = ScenarioParser.workload(step, context.workload);
    return new OperatorCommand.SetWorkload(context.workload);
  }

  private static Command parseWrite(Fields step, Context context) throws BadScenarioException {
    String value = step.text("value", FileError.TEXT_OF.of(1, MAX_VALUE_CHARS), MAX_VALUE_CHARS);
    return new OperatorCommand.ClientWrite(parseKey(step), value, parsePriority(step));
  }

  private static @Nullable RequestPriority parsePriority(Fields step) throws BadScenarioException {
    return step.has(PRIORITY) ? step.constant(PRIORITY, RequestPriority.class) : null;
  }

  private static Command parseLocalRead(Fields step, Context context) throws BadScenarioException {
    return new OperatorCommand.LocalRead(context.readNode(step, "node"), parseKey(step));
  }

  private static String parseKey(Fields step) throws BadScenarioException {
    return step.text(KEY, FileError.TEXT_OF.of(1, MAX_KEY_CHARS), MAX_KEY_CHARS);
  }

  private static @Nullable String parseOptionalKey(Fields step, @Nullable String otherwise)
      throws BadScenarioException {
    return step.has(KEY) ? step.text(KEY, FileError.A_KEY.of(), MAX_KEY_CHARS) : otherwise;
  }

  private static Kind backupKind(Function<String, Command> command) {
    return Kind.fixed(
        List.of("backup"),
        (step, _) -> command.apply(step.text("backup", FileError.A_BACKUP.of(), MAX_KEY_CHARS)));
  }

  private static StepAction parseRevert(Fields step, Context context) throws BadScenarioException {
    if (context.steps == 0) {
      throw step.problem(step.place(), FileError.NOTHING_TO_REVERT.of());
    }
    return new StepAction.Revert((int) step.wholeNumber("step", 1, context.steps));
  }

  static String parseReason(Fields step, String otherwise) throws BadScenarioException {
    return step.has("reason")
        ? step.text("reason", FileError.A_REASON.of(), MAX_REASON_CHARS)
        : otherwise;
  }

  /** The context of a step: the scenario and the earlier steps. */
  public static final class Context {
    final int nodes;
    final List<String> names = new ArrayList<>();

    /** The nodes that may have been removed by then, and so can be added. */
    final Set<String> removed = new HashSet<>();

    private final long durationMs;
    private WorkloadSettings workload;
    private long atMs;
    private int steps;

    /** Only the runner of scenarios can wait for events and recoveries. */
    private boolean canWait;

    private @Nullable EventKind event;

    public Context(int nodes, long durationMs, WorkloadSettings workload) {
      this.nodes = nodes;
      IntStream.rangeClosed(1, nodes).forEach(number -> names.add("n" + number));
      this.durationMs = durationMs;
      this.workload = workload;
    }

    static Context ofScenario(int nodes, long durationMs, WorkloadSettings workload) {
      Context context = new Context(nodes, durationMs, workload);
      context.canWait = true;
      return context;
    }

    long remainingMs() {
      return durationMs - atMs;
    }

    NodeId readNode(Fields step, String field) throws BadScenarioException {
      return new NodeId(step.word(field, names));
    }

    Target readTarget(Fields step, Set<Target.ByRole> roles) throws BadScenarioException {
      return new TargetParser(step, nodes, names, false, event).read(TARGET, roles);
    }

    /** The duration of a fault, which must end within the scenario; 0 if it has none. */
    long readDuration(Fields step) throws BadScenarioException {
      long duration = step.wholeNumber(Arguments.DURATION, 1, ScenarioParser.MAX_DURATION_MS, 0);
      if (duration > remainingMs()) {
        throw step.problem(
            step.place(Arguments.DURATION),
            FileError.OUTLASTS.of(durationMs),
            FileError.AT_MOST_OR_NONE.of(remainingMs(), Arguments.DURATION));
      }
      return duration;
    }

    /** Reads the ends of a link, which may include the client. */
    TargetParser endpoints(Fields step) {
      return new TargetParser(step, nodes, names, true, event);
    }
  }

  /** The fields of a kind of step, and the function that reads them. */
  record Kind(List<String> fields, StepReader<StepAction> reader) {
    /** A step whose command is known before the scenario runs. */
    static Kind fixed(List<String> fields, StepReader<Command> command) {
      return new Kind(fields, (step, context) -> new StepAction.Fixed(command.read(step, context)));
    }

    /** The same step with a further check, which comes first. */
    Kind checking(StepCheck check) {
      return new Kind(
          fields,
          (step, context) -> {
            check.run(step, context);
            return reader.read(step, context);
          });
    }
  }

  /** Throws if a step is not allowed. */
  interface StepCheck {
    void run(Fields step, Context context) throws BadScenarioException;
  }

  /** Reads the fields of a step. */
  interface StepReader<T> {
    T read(Fields step, Context context) throws BadScenarioException;
  }
}
