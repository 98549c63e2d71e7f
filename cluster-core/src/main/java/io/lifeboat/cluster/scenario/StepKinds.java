package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.scenario.Target.ByRole.ALL;
import static io.lifeboat.cluster.scenario.Target.ByRole.ALL_STOPPED;
import static io.lifeboat.cluster.scenario.Target.ByRole.FOLLOWER;
import static io.lifeboat.cluster.scenario.Target.ByRole.FROZEN;
import static io.lifeboat.cluster.scenario.Target.ByRole.ISOLATED;
import static io.lifeboat.cluster.scenario.Target.ByRole.KILLED;
import static io.lifeboat.cluster.scenario.Target.ByRole.LEADER;
import static io.lifeboat.cluster.scenario.Target.ByRole.MAJORITY;
import static io.lifeboat.cluster.scenario.Target.ByRole.MINORITY;
import static io.lifeboat.cluster.scenario.Target.ByRole.QUARANTINED;
import static io.lifeboat.cluster.scenario.Target.ByRole.RANDOM;
import static io.lifeboat.cluster.scenario.Target.ByRole.REST;
import static io.lifeboat.cluster.scenario.Target.ByRole.STOPPED;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.StepAction.Verb;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a scenario file can use. A new kind needs a line here and, if necessary, an
 * action.
 */
public final class StepKinds {
  static final String DO = "do";
  static final String AT = "atMs";
  static final String EXPECT = "expect";
  private static final String WITHIN = "withinMs";
  private static final String WHEN = "when";
  private static final String WHEN_NODE = "whenNode";
  private static final String AWAIT_RECOVERY = "await-recovery";
  private static final String EXPECT_VALUE = "expectValue";

  private static final String TARGET = "target";
  static final String DURATION = "durationMs";
  private static final String PAUSE = "pauseMs";
  private static final String GROUPS = "groups";
  private static final String DEFAULT_REASON = "scenario";
  private static final int MOST_NODES = 9;
  private static final int MAX_KEY_CHARS = 256;
  private static final int MAX_VALUE_CHARS = 65_536;
  static final int MAX_REASON_CHARS = 200;

  private static final Set<Target.ByRole> RUNNING =
      EnumSet.of(LEADER, FOLLOWER, RANDOM, MINORITY, MAJORITY, ALL);
  private static final Set<Target.ByRole> RUNNING_ONE = EnumSet.of(LEADER, FOLLOWER, RANDOM);
  private static final Set<Target.ByRole> REMOVABLE =
      EnumSet.of(LEADER, FOLLOWER, RANDOM, KILLED, STOPPED, ALL_STOPPED, QUARANTINED);
  private static final Set<Target.ByRole> IN_GROUP_A =
      EnumSet.of(LEADER, FOLLOWER, RANDOM, MINORITY, MAJORITY);
  private static final Set<Target.ByRole> IN_GROUP_B =
      EnumSet.of(LEADER, FOLLOWER, RANDOM, MINORITY, MAJORITY, REST);

  private static final Map<String, Kind> KINDS = kinds();

  private StepKinds() {}

  private static Map<String, Kind> kinds() {
    Map<String, Kind> kinds = new LinkedHashMap<>();
    kinds.put("kill", faultKind(Verb.KILL));
    kinds.put(
        "start", nodeActionKind(Verb.START, EnumSet.of(KILLED, STOPPED, ALL_STOPPED, QUARANTINED)));
    kinds.put(
        "start-with-flags", new Kind(List.of(TARGET, "flags"), StepKinds::parseStartWithFlags));
    kinds.put("stop", nodeActionKind(Verb.STOP, RUNNING));
    kinds.put("restart", new Kind(List.of(TARGET, PAUSE), StepKinds::parseRestart));
    kinds.put("freeze", faultKind(Verb.FREEZE));
    kinds.put("unfreeze", nodeActionKind(Verb.UNFREEZE, EnumSet.of(FROZEN)));
    kinds.put("isolate", faultKind(Verb.ISOLATE));
    kinds.put("rejoin", nodeActionKind(Verb.REJOIN, EnumSet.of(ISOLATED)));
    kinds.put("partition", new Kind(List.of(GROUPS, DURATION), StepKinds::parsePartition));
    kinds.put(
        "bridge",
        new Kind(
            List.of(TARGET, DURATION),
            (step, context) ->
                new StepAction.OnNodes(
                    Verb.BRIDGE, parseSingleTarget(step, context), parseDuration(step, context))));
    kinds.put("majorities-ring", new Kind(List.of(DURATION), StepKinds::parseMajoritiesRing));
    kinds.put("disturb-links", LinkSteps.DISTURB);
    kinds.put("cut-links", LinkSteps.CUT);
    kinds.put("hold-messages", LinkSteps.HOLD);
    kinds.put("catch-message", LinkSteps.CATCH);
    kinds.put(
        "slow-client",
        new Kind(List.of("delayMs", "jitterMs", DURATION), StepKinds::parseSlowClient));
    kinds.put("step-down", leadershipKind(Verb.STEP_DOWN, new Target(List.of(LEADER))));
    kinds.put("force-election", leadershipKind(Verb.FORCE_ELECTION, new Target(List.of(FOLLOWER))));
    kinds.put(
        "split-vote",
        new Kind(
            List.of(DURATION),
            (step, context) ->
                new StepAction.Fixed(new NemesisCommand.SplitVote(parseDuration(step, context)))));
    kinds.put("flap-leader", new Kind(List.of("periodMs", DURATION), StepKinds::parseFlapLeader));
    kinds.put(
        "load-burst",
        new Kind(List.of("operationsPerSecond", DURATION), StepKinds::parseLoadBurst));
    kinds.put("overload", new Kind(List.of("factor", DURATION), StepKinds::parseOverload));
    kinds.put("hot-key", new Kind(List.of("percent", DURATION), StepKinds::parseHotKey));
    kinds.put("revert", new Kind(List.of("step"), StepKinds::parseRevert));
    kinds.put("heal-all", new Kind(List.of("reason"), StepKinds::parseHealAll));
    kinds.put(
        "rearm",
        new Kind(
            List.of(), (step, context) -> new StepAction.Fixed(new NemesisCommand.RearmFaults())));
    kinds.put("transfer-leadership", new Kind(List.of(TARGET), StepKinds::parseTransfer));
    kinds.put(
        "rolling-restart",
        new Kind(
            List.of(PAUSE),
            (step, context) ->
                new StepAction.Fixed(
                    new OperatorCommand.RollingRestart(parsePause(step, context)))));
    kinds.put("add-node", new Kind(List.of("node"), StepKinds::parseAddNode));
    kinds.put("remove-node", new Kind(List.of(TARGET), StepKinds::parseRemoveNode));
    kinds.put("replace-node", new Kind(List.of("node", "with"), StepKinds::parseReplaceNode));
    kinds.put("compact", nodeActionKind(Verb.COMPACT, RUNNING));
    kinds.put("workload", new Kind(ScenarioParser.WORKLOAD_FIELDS, StepKinds::parseWorkload));
    kinds.put("switch", new Kind(List.of("name", "on"), StepKinds::parseSwitch));
    kinds.put("client-write", new Kind(List.of("key", "value"), StepKinds::parseWrite));
    kinds.put(
        "client-read",
        new Kind(
            List.of("key", EXPECT_VALUE),
            (step, context) ->
                new StepAction.Fixed(new OperatorCommand.ClientRead(parseKey(step)))));
    kinds.put(
        "local-read", new Kind(List.of("node", "key", EXPECT_VALUE), StepKinds::parseLocalRead));
    kinds.putAll(IntegritySteps.kinds());
    kinds.putAll(DegradeSteps.kinds());
    kinds.putAll(HazardSteps.kinds());
    kinds.put(
        AWAIT_RECOVERY,
        new Kind(
            List.of("ms"),
            (step, context) -> new StepAction.AwaitRecovery(Checks.recoveryLimit(step))));
    return kinds;
  }

  /** The names of all kinds of steps. */
  public static List<String> names() {
    return List.copyOf(KINDS.keySet());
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
        step.has(WHEN_NODE) ? new NodeId(step.word(WHEN_NODE, context.names)) : null,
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
    List<String> words = new ArrayList<>();
    for (Step.Expectation expectation : Step.Expectation.values()) {
      words.add(expectation.word());
    }
    return Step.Expectation.valueOf(step.word(EXPECT, words).toUpperCase(Locale.ROOT));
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

  private static Kind faultKind(Verb verb) {
    return new Kind(
        List.of(TARGET, DURATION),
        (step, context) ->
            new StepAction.OnNodes(
                verb, parseTarget(step, context, RUNNING), parseDuration(step, context)));
  }

  private static Kind nodeActionKind(Verb verb, Set<Target.ByRole> roles) {
    return new Kind(
        List.of(TARGET),
        (step, context) -> new StepAction.OnNodes(verb, parseTarget(step, context, roles), 0));
  }

  private static StepAction parseStartWithFlags(Fields step, Context context)
      throws BadScenarioException {
    Target target = parseTarget(step, context, EnumSet.of(KILLED, STOPPED, ALL_STOPPED));
    List<String> flags =
        List.of(
            step.text("flags", FileError.SOME_FLAGS.of(), MAX_KEY_CHARS).strip().split("\\s+", -1));
    return new StepAction.OnEach(target, node -> new OperatorCommand.StartWithFlags(node, flags));
  }

  private static StepAction parseRestart(Fields step, Context context) throws BadScenarioException {
    return new StepAction.Restart(parseTarget(step, context, RUNNING), parsePause(step, context));
  }

  private static long parsePause(Fields step, Context context) throws BadScenarioException {
    return step.wholeNumber(PAUSE, 0, context.durationMs - context.atMs, 0);
  }

  // Members

  private static StepAction parseAddNode(Fields step, Context context) throws BadScenarioException {
    return new StepAction.Fixed(
        new OperatorCommand.AddNode(new NodeId(parseNewNodeName(step, "node", context))));
  }

  private static StepAction parseRemoveNode(Fields step, Context context)
      throws BadScenarioException {
    Target target = parseTarget(step, context, REMOVABLE);
    for (Target.Selector selector : target.selectors()) {
      if (selector instanceof Target.Named(NodeId node)) {
        context.removed.add(node.value());
      } else {
        // Any of these nodes may be chosen.
        context.removed.addAll(context.names);
      }
    }
    return new StepAction.OnNodes(Verb.REMOVE, target, 0);
  }

  private static StepAction parseReplaceNode(Fields step, Context context)
      throws BadScenarioException {
    NodeId node = new NodeId(step.word("node", context.names));
    String with = parseNewNodeName(step, "with", context);
    context.removed.add(node.value());
    return new StepAction.Fixed(new OperatorCommand.ReplaceNode(node, new NodeId(with)));
  }

  private static String parseNewNodeName(Fields step, String field, Context context)
      throws BadScenarioException {
    List<String> free =
        IntStream.rangeClosed(1, MOST_NODES)
            .mapToObj(number -> "n" + number)
            .filter(
                name ->
                    number(name) > context.nodes
                        || !context.names.contains(name)
                        || context.removed.contains(name))
            .toList();
    if (free.isEmpty()) {
      throw step.problem(step.place(), FileError.NO_FREE_NAME.of(MOST_NODES));
    }
    String name = step.word(field, free);
    context.removed.remove(name);
    if (!context.names.contains(name)) {
      context.names.add(name);
    }
    return name;
  }

  private static int number(String name) {
    return new NodeId(name).number();
  }

  // Links

  private static StepAction parseMajoritiesRing(Fields step, Context context)
      throws BadScenarioException {
    if (context.nodes < LinkShapes.LEAST_FOR_RING) {
      throw step.problem(
          step.place(), FileError.RING_TOO_SMALL.of(LinkShapes.LEAST_FOR_RING, context.nodes));
    }
    return new StepAction.Fixed(new NemesisCommand.MajoritiesRing(parseDuration(step, context)));
  }

  private static StepAction parseSlowClient(Fields step, Context context)
      throws BadScenarioException {
    return new StepAction.Fixed(
        new NemesisCommand.SlowClient(
            (int) step.wholeNumber("delayMs", 1, LinkSteps.LONGEST_DELAY_MS),
            (int) step.wholeNumber("jitterMs", 0, LinkSteps.LONGEST_DELAY_MS, 0),
            parseDuration(step, context)));
  }

  // Leadership and load

  private static Kind leadershipKind(Verb verb, Target otherwise) {
    return new Kind(
        List.of(TARGET),
        (step, context) ->
            new StepAction.OnNodes(verb, parseTarget(step, context, RUNNING, otherwise), 0));
  }

  private static StepAction parseFlapLeader(Fields step, Context context)
      throws BadScenarioException {
    return new StepAction.Fixed(
        new NemesisCommand.FlapLeader(
            step.wholeNumber("periodMs", 200, 60_000, 1_000), parseDuration(step, context)));
  }

  /**
   * Reads a burst. It requires a duration, because an endless burst would keep the load from
   * stopping.
   */
  private static StepAction parseLoadBurst(Fields step, Context context)
      throws BadScenarioException {
    step.value(DURATION, FileError.NUMBER_FOR_BURST.of());
    return new StepAction.Fixed(
        new NemesisCommand.LoadBurst(
            (int) step.wholeNumber("operationsPerSecond", 1, 5_000), parseDuration(step, context)));
  }

  private static StepAction parseOverload(Fields step, Context context)
      throws BadScenarioException {
    double factor =
        step.has("factor")
            ? step.number("factor", Overload.MIN_FACTOR, Overload.MAX_FACTOR)
            : Overload.DEFAULT_FACTOR;
    return new StepAction.Fixed(new Overload(factor, parseDuration(step, context)));
  }

  private static StepAction parseHotKey(Fields step, Context context) throws BadScenarioException {
    return new StepAction.Fixed(
        new NemesisCommand.HotKey(
            (int) step.wholeNumber("percent", 1, 100), parseDuration(step, context)));
  }

  private static StepAction parseRevert(Fields step, Context context) throws BadScenarioException {
    if (context.steps == 0) {
      throw step.problem(step.place(), FileError.NOTHING_TO_REVERT.of());
    }
    return new StepAction.Revert((int) step.wholeNumber("step", 1, context.steps));
  }

  /** One node, by name or by role. */
  private static Target parseSingleTarget(Fields step, Context context)
      throws BadScenarioException {
    Target target = parseTarget(step, context, RUNNING_ONE);
    if (target.selectors().size() != 1) {
      throw step.problem(
          step.place(TARGET), FileError.ONE_NODE.of(), FileError.ONE_NAME_OR_ROLE.of());
    }
    return target;
  }

  private static StepAction parseTransfer(Fields step, Context context)
      throws BadScenarioException {
    Target target = parseTarget(step, context, EnumSet.of(FOLLOWER));
    if (target.selectors().size() != 1) {
      throw step.problem(
          step.place(TARGET),
          FileError.ONE_NEW_LEADER.of(),
          FileError.ONE_NAME_OR.of("\"follower\""));
    }
    return new StepAction.OnNodes(Verb.TRANSFER_LEADERSHIP, target, 0);
  }

  private static StepAction parseLocalRead(Fields step, Context context)
      throws BadScenarioException {
    NodeId node = new NodeId(step.word("node", context.names));
    return new StepAction.Fixed(new OperatorCommand.LocalRead(node, parseKey(step)));
  }

  private static StepAction parsePartition(Fields step, Context context)
      throws BadScenarioException {
    List<Located> groups = step.list(GROUPS, FileError.TWO_GROUPS.of(), 2, 2);
    TargetParser names = new TargetParser(step, context.nodes, context.names, true, context.event);
    Target groupA = names.read(GROUPS, groups.getFirst(), IN_GROUP_A);
    Target groupB = names.read(GROUPS, groups.getLast(), IN_GROUP_B);
    return new StepAction.Partition(groupA, groupB, parseDuration(step, context));
  }

  private static StepAction parseHealAll(Fields step, Context context) throws BadScenarioException {
    String reason =
        step.has("reason")
            ? step.text("reason", FileError.A_REASON.of(), MAX_REASON_CHARS)
            : DEFAULT_REASON;
    return new StepAction.Fixed(new NemesisCommand.HealAll(reason));
  }

  private static StepAction parseWorkload(Fields step, Context context)
      throws BadScenarioException {
    context.workload = ScenarioParser.workload(step, context.workload);
    return new StepAction.Fixed(new OperatorCommand.SetWorkload(context.workload));
  }

  private static StepAction parseSwitch(Fields step, Context context) throws BadScenarioException {
    return new StepAction.Fixed(
        new SwitchCommand.SetSwitch(step.constant("name", SwitchName.class), step.yesOrNo("on")));
  }

  private static StepAction parseWrite(Fields step, Context context) throws BadScenarioException {
    String value = step.text("value", FileError.TEXT_OF.of(1, MAX_VALUE_CHARS), MAX_VALUE_CHARS);
    return new StepAction.Fixed(new OperatorCommand.ClientWrite(parseKey(step), value));
  }

  private static String parseKey(Fields step) throws BadScenarioException {
    return step.text("key", FileError.TEXT_OF.of(1, MAX_KEY_CHARS), MAX_KEY_CHARS);
  }

  static Target parseTarget(Fields step, Context context, Set<Target.ByRole> roles)
      throws BadScenarioException {
    TargetParser names = new TargetParser(step, context.nodes, context.names, false, context.event);
    return names.read(TARGET, step.value(TARGET, names.describeExpected(roles)), roles);
  }

  /** An optional target. */
  private static Target parseTarget(
      Fields step, Context context, Set<Target.ByRole> roles, Target otherwise)
      throws BadScenarioException {
    return step.has(TARGET) ? parseTarget(step, context, roles) : otherwise;
  }

  static long parseDuration(Fields step, Context context) throws BadScenarioException {
    if (!step.has(DURATION)) {
      return 0;
    }
    long duration = step.wholeNumber(DURATION, 1, ScenarioParser.MAX_DURATION_MS);
    if (context.atMs + duration > context.durationMs) {
      throw step.problem(
          step.place(DURATION),
          FileError.OUTLASTS.of(context.durationMs),
          FileError.AT_MOST_OR_NONE.of(context.durationMs - context.atMs, DURATION));
    }
    return duration;
  }

  /** The context of a step: the scenario and the earlier steps. */
  public static final class Context {
    private final int nodes;
    private final List<String> names = new ArrayList<>();

    /** The nodes that may have been removed by then, and so can be added. */
    private final Set<String> removed = new HashSet<>();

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

    /** A recovery retires all nodes but its survivor, and any of them if a role chooses it. */
    void retireAllBut(Target survivor) {
      names.stream()
          .filter(name -> !survivor.selectors().contains(new Target.Named(new NodeId(name))))
          .forEach(removed::add);
    }

    /** Reads the ends of a link, which may include the client. */
    TargetParser endpoints(Fields step) {
      return new TargetParser(step, nodes, names, true, event);
    }
  }

  /** The fields of a kind of step, and the function that reads them. */
  record Kind(List<String> fields, StepReader reader) {}

  /** Reads the fields of a step. */
  interface StepReader {
    StepAction read(Fields step, Context context) throws BadScenarioException;
  }
}
