package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.StepEvent;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.FileError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a scenario file can use. Each is derived from the description of its command,
 * unless it has fields that a description cannot express.
 */
public final class StepKinds {
  private static final String DO = "do";
  private static final String AWAIT_RECOVERY = "await-recovery";
  private static final int MAX_TEXT_CHARS = 256;

  public static final Property<Shape.Whole> AT =
      Property.whole("atMs", 0, ScenarioParser.MAX_DURATION_MS).optional();
  private static final Property<Shape.Words<Step.Expectation>> EXPECT =
      Property.constant("expect", Step.Expectation.OK);
  private static final Property<Shape.Words<EventKind>> WHEN =
      Property.constant("when", EventKind.class).optional();
  private static final Property<Shape.AnyOf> WHEN_NODE = StepFields.node("whenNode").optional();
  private static final Property<Shape.Whole> WITHIN =
      Property.whole("withinMs", 1, ScenarioParser.MAX_DURATION_MS, Trigger.DEFAULT_WITHIN_MS);

  private static final Property<Shape.Text> FLAGS =
      Property.text("flags", FileError.SOME_FLAGS.of(), MAX_TEXT_CHARS);
  private static final Property<Shape.Words<FileDamage>> DAMAGE =
      Property.constant("damage", FileDamage.class);
  private static final Property<Shape.Text> KEY =
      Property.text("key", FileError.A_KEY.of(), MAX_TEXT_CHARS).optional();
  private static final Property<Shape.AnyText> WRONG_VALUE =
      Property.of("value", new Shape.AnyText(FileError.A_WRONG_VALUE.of(), 0, MAX_TEXT_CHARS))
          .optional();
  private static final Property<Shape.Text> BACKUP =
      Property.text("backup", FileError.A_BACKUP.of(), MAX_TEXT_CHARS);
  private static final Property<Shape.Whole> STEP = Property.whole("step", 1, Long.MAX_VALUE);
  private static final Property<Shape.Words<ToleranceLevel>> LEVEL =
      Property.constant("level", ToleranceLevel.class);

  private static final Property<Shape.Words<StepEvent>> UP_TO =
      Property.constant("upTo", StepEvent.class).optional();

  private static final Map<String, Kind> KINDS = kinds();

  /** A step of a drill or a demonstration, which cannot wait for events and recoveries. */
  public static final Shape.Tagged TIMED = shape("step", false, false);

  /** A step in a talk or a terminal. No schedule waits on the clock there, so it may be stopped. */
  public static final Shape.Tagged BY_HAND = shape("step", false, true);

  public static final Shape.Tagged IN_SCENARIO = shape("scenario-step", true, false);

  private StepKinds() {}

  private static Map<String, Kind> kinds() {
    Map<String, Kind> kinds = new LinkedHashMap<>();
    for (CommandType command : CommandType.all()) {
      Kind kind = kindOf(command);
      if (kind != null) {
        kinds.put(command.word(), kind);
      }
    }
    kinds.put("cut-links", LinkSteps.CUT);
    kinds.put(
        AWAIT_RECOVERY,
        new Kind(
            List.of(Checks.RECOVERY_LIMIT),
            (step, _) -> new StepAction.AwaitRecovery(step.wholeNumber(Checks.RECOVERY_LIMIT))));
    return kinds;
  }

  /** Null for a command that only the console gives. */
  private static @Nullable Kind kindOf(CommandType command) {
    return switch (command.word()) {
      case "act-on-message",
          "confirm-program",
          "find-keys",
          "inspect-log",
          "inspect-records",
          "logbook" ->
          null;
      case "start-with-flags" -> DescribedSteps.of(command, FLAGS, StepKinds::parseFlags);
      case "partition" -> LinkSteps.PARTITION;
      case "majorities-ring" -> LinkSteps.RING;
      case "disturb-links" -> LinkSteps.DISTURB;
      case "hold-messages" -> LinkSteps.HOLD;
      case "catch-message" -> LinkSteps.CATCH;
      case "add-node" -> MemberSteps.ADD;
      case "remove-node" -> MemberSteps.REMOVE;
      case "replace-node" -> MemberSteps.REPLACE;
      case "recover-quorum" -> MemberSteps.RECOVER_QUORUM;
      case "load-burst" -> ClientSteps.BURST;
      case "overload" -> ClientSteps.OVERLOAD;
      case "workload" -> ClientSteps.WORKLOAD;
      case "client-write" -> ClientSteps.WRITE;
      case "client-read" -> ClientSteps.READ;
      case "local-read" -> ClientSteps.LOCAL_READ;
      case "damage-files" -> DescribedSteps.of(command, DAMAGE, step -> step.word(DAMAGE));
      case "change-state" ->
          DescribedSteps.of(
              command,
              List.of(KEY, WRONG_VALUE),
              step ->
                  Arguments.NONE
                      .with(KEY.name(), parseKey(step, ""))
                      .with(
                          WRONG_VALUE.name(),
                          step.has(WRONG_VALUE) ? step.anyText(WRONG_VALUE) : null));
      case "apply-wrongly" -> DescribedSteps.of(command, KEY, step -> parseKey(step, null));
      case "verify-backup" -> backupKind(OperatorCommand.VerifyBackup::new);
      case "restore" -> backupKind(name -> new OperatorCommand.RestoreBackup(name, null));
      case "revert" -> new Kind(List.of(STEP), StepKinds::parseRevert);
      case "heal-all" ->
          DescribedSteps.of(
              command, StepFields.REASON, step -> StepFields.readReason(step, "scenario"));
      case "switch" -> SwitchSteps.SET;
      case "force-switch" -> SwitchSteps.FORCE;
      case "choose-level" -> SwitchSteps.CHOOSE_LEVEL;
      case "activate-policy" -> PolicyStep.ACTIVATE;
      case "set-tolerance" -> DescribedSteps.of(command, LEVEL, step -> step.word(LEVEL));
      case "step-clock" ->
          DescribedSteps.of(command, UP_TO, step -> step.has(UP_TO) ? step.word(UP_TO) : null);
      default -> DescribedSteps.of(command);
    };
  }

  private static Shape.Tagged shape(String id, boolean canWait, boolean hasClock) {
    Map<String, Shape.Obj> shapes = new LinkedHashMap<>();
    KINDS.forEach((word, kind) -> {
      if ((canWait || !word.equals(AWAIT_RECOVERY)) && (hasClock || !isForClock(word))) {
        shapes.put(
            word,
            Shape.Obj.of(FileError.THE_STEP.of(word), AT, Property.word(DO, List.of(word)))
                .with(kind.fields)
                .with(canWait ? List.of(EXPECT, WHEN, WHEN_NODE, WITHIN) : List.of(EXPECT)));
      }
    });
    return new Shape.Tagged(id, FileError.A_STEP.of(), DO, shapes);
  }

  /** Whether the step with this name pauses, steps or slows the clock. */
  public static boolean isForClock(String name) {
    return CommandType.all().stream()
        .anyMatch(type ->
            type.word().equals(name)
                && ClockCommand.class.isAssignableFrom(type.description().type()));
  }

  /** The names of all kinds of steps. */
  public static List<String> names() {
    return List.copyOf(KINDS.keySet());
  }

  /**
   * The fields of the kind of step with one of the {@link #names}, without those that all share.
   */
  public static List<String> fields(String name) {
    return ScenarioParser.lookUp(KINDS, name).fields.stream().map(Property::name).toList();
  }

  /** Reads one step. Changes that matter for later steps are kept in the context. */
  public static Step read(String file, Located value, Context context) throws BadScenarioException {
    return ObjectReader.strictly(file, mistakes -> readAll(List.of(value), context, mistakes))
        .getFirst();
  }

  /** Reads a list of steps. One of an unknown kind is left out. */
  public static List<Step> readAll(List<Located> values, Context context, Mistakes mistakes) {
    List<Step> steps = new ArrayList<>();
    for (Located value : values) {
      ObjectReader.of(value, context.shape, mistakes)
          .ifPresentOrElse(step -> steps.add(read(step, context)), () -> context.steps++);
    }
    return steps;
  }

  /** Reads what a step does, from an object that may have more fields. */
  public static Step read(ObjectReader step, Context context) {
    Trigger when = parseTrigger(step, context);
    if (step.has(AT)) {
      context.atMs = parseStartTime(step, context);
    }
    StepAction action = ScenarioParser.lookUp(KINDS, step.tag()).reader.apply(step, context);
    context.steps++;
    Step.Expectation expectation = step.word(EXPECT);
    Step.ExpectedValue value = ClientSteps.parseExpectedValue(step, expectation);
    return step.locate(
        new Step(context.atMs, step.tag(), action, expectation, value, when), step.place());
  }

  private static @Nullable Trigger parseTrigger(ObjectReader step, Context context) {
    if (!step.has(WHEN) && !step.has(WHEN_NODE) && !step.has(WITHIN)) {
      return step.has(AT) || context.steps == 0 ? null : Trigger.PREVIOUS_STEPS;
    }
    EventKind event = step.word(WHEN);
    context.event = event;
    return new Trigger(
        event,
        step.has(WHEN_NODE) ? context.readNode(step, WHEN_NODE) : null,
        step.wholeNumber(WITHIN));
  }

  private static long parseStartTime(ObjectReader step, Context context) {
    long at = step.findWholeNumber(AT.name(), 0, context.durationMs).orElse(context.atMs);
    if (at < context.atMs) {
      step.report(
          step.place(AT),
          FileError.STEPS_IN_ORDER.of(),
          FileError.AT_LEAST_FOUND.of(AT.name(), context.atMs, at));
    }
    return at;
  }

  private static List<String> parseFlags(ObjectReader step) {
    return List.of(step.text(FLAGS).strip().split("\\s+", -1));
  }

  private static @Nullable String parseKey(ObjectReader step, @Nullable String otherwise) {
    return step.has(KEY) ? step.text(KEY) : otherwise;
  }

  private static Kind backupKind(Function<String, Command> command) {
    return Kind.fixed(List.of(BACKUP), (step, _) -> command.apply(step.text(BACKUP)));
  }

  private static StepAction parseRevert(ObjectReader step, Context context) {
    if (context.steps == 0) {
      step.report(step.place(), FileError.NOTHING_TO_REVERT.of());
      return new StepAction.Revert(1);
    }
    return new StepAction.Revert((int) step.wholeNumberUpTo(STEP, context.steps));
  }

  /** The context of a step: the scenario and the earlier steps. */
  public static final class Context {
    final int nodes;
    final List<String> names = new ArrayList<>();

    /** The nodes that may have been removed by then, and so can be added. */
    final Set<String> removed = new HashSet<>();

    WorkloadSettings workload;
    SystemDescription system = SystemDescription.NONE;

    private final long durationMs;
    private long atMs;
    private int steps;

    private Shape.Tagged shape = TIMED;

    private @Nullable EventKind event;

    public Context(int nodes, long durationMs, WorkloadSettings workload) {
      this.nodes = nodes;
      IntStream.rangeClosed(1, nodes).forEach(number -> names.add("n" + number));
      this.durationMs = durationMs;
      this.workload = workload;
    }

    /** The context of steps of the shape {@link #BY_HAND}. */
    public static Context byHand(int nodes, long durationMs, WorkloadSettings workload) {
      Context context = new Context(nodes, durationMs, workload);
      context.shape = BY_HAND;
      return context;
    }

    static Context ofScenario(int nodes, long durationMs, WorkloadSettings workload) {
      Context context = new Context(nodes, durationMs, workload);
      context.shape = IN_SCENARIO;
      return context;
    }

    /** Lets the steps use the names of this system's nodes and sites. */
    public Context in(SystemDescription described) {
      system = described;
      return this;
    }

    long remainingMs() {
      return durationMs - atMs;
    }

    NodeId readNode(ObjectReader step, Property<?> field) {
      return readNode(step, field, names);
    }

    /** Reads one of these nodes, given by its id or by its name. */
    NodeId readNode(ObjectReader step, Property<?> field, List<String> ids) {
      String word = step.word(field, withNames(ids));
      return system.findNode(word).orElseGet(() -> new NodeId(word));
    }

    List<String> withNames(List<String> ids) {
      return Stream.concat(ids.stream().map(NodeId::new).map(system::nameOf), ids.stream())
          .distinct()
          .toList();
    }

    String readSite(ObjectReader step) {
      if (!system.hasSites()) {
        step.report(step.place(StepFields.SITE), FileError.NEEDS_SITES.of());
        return "";
      }
      return step.word(StepFields.SITE, system.siteNames());
    }

    Target readTarget(ObjectReader step, TargetParser.Field field) {
      return new TargetParser(step, this, false, event).read(field);
    }

    /** The duration of a fault, which must end within the scenario; 0 if it has none. */
    long readDuration(ObjectReader step) {
      long duration = step.wholeNumberOr(StepFields.DURATION, 0);
      if (duration > remainingMs()) {
        step.report(
            step.place(StepFields.DURATION),
            FileError.OUTLASTS.of(durationMs),
            FileError.AT_MOST_OR_NONE.of(remainingMs(), Arguments.DURATION));
      }
      return duration;
    }

    /** Reads the ends of a link, which may include the client. */
    TargetParser endpoints(ObjectReader step) {
      return new TargetParser(step, this, true, event);
    }
  }

  /** The fields of a kind of step, and the function that reads them. */
  record Kind(List<Property<?>> fields, BiFunction<ObjectReader, Context, StepAction> reader) {
    /** A step whose command is known before the scenario runs. */
    static Kind fixed(
        List<Property<?>> fields, BiFunction<ObjectReader, Context, Command> command) {
      return new Kind(fields, command.andThen(StepAction.Fixed::new));
    }

    /** The same step with a further check, which comes first. */
    Kind checking(BiConsumer<ObjectReader, Context> check) {
      return new Kind(
          fields,
          (step, context) -> {
            check.accept(step, context);
            return reader.apply(step, context);
          });
    }
  }
}
