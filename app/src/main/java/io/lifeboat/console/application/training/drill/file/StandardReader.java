package io.lifeboat.console.application.training.drill.file;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.HistoryOrigin;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.training.drill.file.Drill.Limits;
import io.lifeboat.console.application.training.drill.file.Standard.Answered.Control;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the standard of a task, which says when the task is met. */
record StandardReader(List<MalfunctionPool> malfunctions, Limits limits) {
  private static final int MAX_VALUE_CHARS = 256;
  private static final int MAX_NODES = ClusterConfig.MAX_SIZE;
  private static final String DO = "do";

  static final Property<Shape.WordList<AlarmKind>> ALARMS =
      Property.words("alarms", Shape.Words.of(AlarmKind.class)).optional();
  private static final Property<Shape.Whole> WITHIN =
      Property.whole("withinMs", DrillParser.LEAST_TASK_MS, DrillParser.MAX_TIME_MS);
  private static final Property<Shape.Whole> HELD = Property.whole("heldMs", 0, 60_000, 2_000);
  private static final Property<Shape.Words<MalfunctionKind>> MALFUNCTION =
      Property.constant("malfunction", MalfunctionKind.class).optional();
  private static final Property<Shape.WordList<String>> COMMANDS =
      Property.words("commands", Shape.Words.of(CommandNames.ALL));
  private static final Property<Shape.WordList<String>> NODES = nodes("nodes");
  private static final Property<Shape.WordList<String>> WITHOUT = nodes("without").optional();
  private static final Property<Shape.Text> KEY =
      Property.text("key", FileError.A_KEY.of(), MAX_VALUE_CHARS);
  private static final Property<Shape.Text> OBSERVED_KEY =
      Property.text("key", FileError.AN_OBSERVED_KEY.of(Fact.KeysObserved.PREFIX), MAX_VALUE_CHARS);
  private static final Property<Shape.Text> VALUE =
      Property.text("value", FileError.A_VALUE.of(), MAX_VALUE_CHARS);
  private static final Property<Shape.WordList<ServiceLevel>> LEVELS =
      Property.words("levels", Shape.Words.of(ServiceLevel.class));
  private static final Property<Shape.Whole> LEAST =
      Property.whole("least", 0, DrillParser.MAX_MARGIN);
  private static final Property<Shape.Whole> COUNT =
      Property.whole("count", 1, MAX_NODES).optional();
  private static final Property<Shape.Words<Standard.Voters.Unwanted>> UNWANTED =
      Property.constant("without", Standard.Voters.Unwanted.DOWN);
  private static final Property<Shape.Whole> LATENCY = Property.whole("mostMs", 1, 10_000);
  private static final Property<Shape.Whole> OUTAGE =
      Property.whole("mostMs", 0, DrillParser.MAX_TIME_MS);
  private static final Property<Shape.Words<Standard.KeyNames.Answer>> ANSWER =
      Property.constant("node", Standard.KeyNames.Answer.class);
  private static final Property<Shape.Flag> ONCE = Property.flag("once", false);
  private static final Property<Shape.Flag> NEW_IDS = Property.flag("newIds", false);
  private static final Property<Shape.Words<HistoryOrigin>> ORIGIN =
      Property.constant("from", HistoryOrigin.class);
  private static final Property<Shape.WordList<HistoryOrigin>> ORIGINS =
      Property.words("from", ORIGIN.shape()).optional();
  private static final Property<Shape.AnyOf> FROM =
      Property.of("from", Shape.AnyOf.of(ORIGIN.shape(), ORIGINS.shape())).optional();

  private static final Property<Shape.Words<Change>> CHANGE = Property.constant("by", Change.class);
  private static final Property<Shape.Text> FLAG =
      Property.text("flag", FileError.A_FLAG.of(), MAX_VALUE_CHARS).optional();

  private static final Property<Shape.WordList<RequestGroup>> REQUESTS =
      Property.words("requests", Shape.Words.of(RequestGroup.class));
  private static final Property<Shape.Whole> PERCENT = Property.whole("leastPercent", 1, 100);
  private static final Property<Shape.Whole> IN_TIME = Property.whole("mostMs", 1, 10_000, 1_000);
  private static final Property<Shape.Flag> FRESH = Property.flag("fresh", false);
  private static final Property<Shape.Flag> DURING_FAULT = Property.flag("duringFault", false);
  private static final Property<Shape.Words<Control>> SWITCHED_BY =
      Property.constant("switchedBy", Control.class).optional();

  private static final Property<Shape.Flag> FENCED = Property.flag("fenced", false);
  private static final Property<Shape.Whole> DEADLINE =
      Property.whole("leastDeadlineMs", 0, LeaseTimes.MAX_MS);
  private static final Property<Shape.Whole> LEASE =
      Property.whole("mostLeaseMs", 1, LeaseTimes.MAX_MS);
  private static final Property<Shape.Whole> STALE = Property.whole("most", 0, 100_000, 0);

  static final Shape.Tagged SHAPE = shape();

  private static Property<Shape.WordList<String>> nodes(String name) {
    return Property.words(
        name,
        Shape.Words.of(IntStream.rangeClosed(1, MAX_NODES).mapToObj(each -> "n" + each).toList()));
  }

  private static Shape.Tagged shape() {
    Map<String, Shape.Obj> kinds = new LinkedHashMap<>();
    add(kinds, "acknowledge", ALARMS, WITHIN);
    add(kinds, "diagnose", MALFUNCTION, WITHIN);
    add(kinds, "act", COMMANDS, NODES.optional(), WITHIN);
    add(kinds, "read-value", KEY, VALUE, WITHIN);
    add(kinds, "level", LEVELS, WITHIN);
    add(kinds, "queue-short", HELD, WITHIN);
    add(kinds, "mitigate", LATENCY.optional(), HELD, WITHIN);
    add(kinds, "restore-service", HELD, WITHIN);
    add(kinds, "nodes-running", HELD, WITHIN);
    add(kinds, "margin", LEAST, HELD, WITHIN);
    add(kinds, "voters", COUNT, UNWANTED, HELD, WITHIN);
    add(kinds, "leader", NODES, HELD, WITHIN);
    add(kinds, "leader-near", HELD, WITHIN);
    add(kinds, "latency", LATENCY, HELD, WITHIN);
    add(
        kinds,
        "answered",
        REQUESTS,
        PERCENT,
        IN_TIME,
        FRESH,
        DURING_FAULT,
        SWITCHED_BY,
        HELD,
        WITHIN);
    add(kinds, "values-right", HELD, WITHIN);
    add(kinds, "replicas-agree", WITHIN);
    add(kinds, "nothing-broken", HELD, WITHIN);
    add(kinds, "key-has", OBSERVED_KEY, VALUE, WITHIN);
    add(kinds, "key-names", OBSERVED_KEY, ANSWER, ONCE, WITHIN);
    add(kinds, "members", NODES, WITHOUT, FROM, NEW_IDS, HELD, WITHIN);
    add(kinds, "has-space", HELD, WITHIN);
    add(kinds, "healthy", HELD, WITHIN);
    add(kinds, "changed", CHANGE, NODES.optional(), FLAG, HELD, WITHIN);
    add(kinds, "worker-active", FENCED, HELD, WITHIN);
    add(kinds, "lease-times", DEADLINE, LEASE, WITHIN);
    add(kinds, "leader-last");
    add(kinds, "backup-first");
    add(kinds, "keep-serving", OUTAGE);
    add(kinds, "keep-answering", REQUESTS, PERCENT, IN_TIME, FRESH);
    add(kinds, "keep-values", PERCENT);
    add(kinds, "keep-data");
    add(kinds, "keep-ledger", STALE);
    add(kinds, "keep-working", OUTAGE);
    return new Shape.Tagged("standard", FileError.A_STANDARD.of(), DO, kinds);
  }

  private static void add(Map<String, Shape.Obj> kinds, String word, Property<?>... fields) {
    kinds.put(
        word,
        Shape.Obj.of(FileError.THE_STANDARD.of(word), Property.word(DO, List.of(word)))
            .with(List.of(fields)));
  }

  /** The time limit of a {@link Standard.Timed}. */
  long readLimitMs(ObjectReader fields) {
    return fields.wholeNumberUpTo(WITHIN, limits.timeMs());
  }

  Standard read(ObjectReader fields) {
    long heldMs = fields.wholeNumber(HELD);
    return switch (fields.tag()) {
      case "acknowledge" -> new Standard.Acknowledge(ImmutableSet.copyOf(fields.words(ALARMS)));
      case "diagnose" -> readDiagnosis(fields);
      case "act" -> new Standard.Act(fields.words(COMMANDS), readNodes(fields, NODES.optional()));
      case "read-value" -> new Standard.ReadValue(fields.text(KEY), fields.text(VALUE));
      case "level" -> new Standard.Level(ImmutableSet.copyOf(fields.words(LEVELS)));
      case "queue-short" -> new Standard.QueueShort(heldMs);
      case "mitigate" -> new Standard.Mitigate(fields.wholeNumberOr(LATENCY.optional(), 0), heldMs);
      case "restore-service" -> new Standard.Restore(heldMs);
      case "nodes-running" -> new Standard.NodesRunning(heldMs);
      case "margin" -> new Standard.Margin((int) fields.wholeNumber(LEAST), heldMs);
      case "voters" ->
          new Standard.Voters((int) fields.wholeNumberOr(COUNT, 0), fields.word(UNWANTED), heldMs);
      case "leader" -> new Standard.Leader(readNodes(fields, NODES), heldMs);
      case "leader-near" -> new Standard.LeaderNear(heldMs);
      case "latency" -> new Standard.Latency(fields.wholeNumber(LATENCY), heldMs);
      case "answered" ->
          new Standard.Answered(
              readShare(fields),
              fields.yesOrNo(DURING_FAULT),
              fields.has(SWITCHED_BY) ? fields.word(SWITCHED_BY) : null,
              heldMs);
      case "keep-answering" -> new Standard.KeepAnswering(readShare(fields));
      case "keep-values" -> new Standard.KeepValues((int) fields.wholeNumber(PERCENT));
      case "worker-active" -> new Standard.WorkerActive(fields.yesOrNo(FENCED), heldMs);
      case "lease-times" ->
          new Standard.LeaseFits(fields.wholeNumber(DEADLINE), fields.wholeNumber(LEASE));
      case "keep-ledger" -> new Standard.KeepLedger(fields.wholeNumber(STALE));
      case "keep-working" -> new Standard.KeepWorking(fields.wholeNumber(OUTAGE));
      case "values-right" -> new Standard.ValuesRight(heldMs);
      case "replicas-agree" -> new Standard.ReplicasAgree();
      case "nothing-broken" -> new Standard.NothingBroken(heldMs);
      case "key-has" -> new Standard.KeyHas(readObservedKey(fields), fields.text(VALUE));
      case "key-names" ->
          new Standard.KeyNames(readObservedKey(fields), fields.word(ANSWER), fields.yesOrNo(ONCE));
      case "members" ->
          new Standard.Members(
              readNodes(fields, NODES),
              readNodes(fields, WITHOUT),
              readOrigins(fields),
              fields.yesOrNo(NEW_IDS),
              heldMs);
      case "has-space" -> new Standard.HasSpace(heldMs);
      case "healthy" -> new Standard.Healthy(heldMs);
      case "changed" -> readChange(fields, heldMs);
      case "leader-last" -> new Standard.LeaderLast();
      case "backup-first" -> new Standard.BackupFirst();
      case "keep-serving" ->
          new Standard.KeepServing(fields.wholeNumberUpTo(OUTAGE, limits.timeMs()));
      case "keep-data" -> new Standard.KeepData();
      default -> throw new IllegalArgumentException(fields.tag());
    };
  }

  private static Standard.Share readShare(ObjectReader fields) {
    return new Standard.Share(
        fields.words(REQUESTS),
        (int) fields.wholeNumber(PERCENT),
        fields.wholeNumber(IN_TIME),
        fields.yesOrNo(FRESH));
  }

  private Standard readDiagnosis(ObjectReader fields) {
    if (!fields.has(MALFUNCTION)) {
      return new Standard.Diagnose(null);
    }
    MalfunctionKind kind = fields.word(MALFUNCTION);
    boolean always =
        malfunctions.stream()
            .anyMatch(draw ->
                draw.isCertain() && draw.of().stream().anyMatch(each -> each.kind() == kind));
    if (!always && !malfunctions.isEmpty()) {
      fields.report(
          fields.place(MALFUNCTION),
          FileError.NOT_CERTAIN.of(kind.word()),
          FileError.CERTAIN_OR_NONE.of(MALFUNCTION.name()));
    }
    return new Standard.Diagnose(kind);
  }

  private static Standard readChange(ObjectReader fields, long heldMs) {
    Change change = fields.word(CHANGE);
    String flag = fields.has(FLAG) ? fields.text(FLAG).strip() : "";
    if (change == Change.MOVE && !fields.has(NODES)) {
      fields.report(fields.place(), FileError.MISSING_FIELD.of(NODES.name()));
    } else if (change == Change.FLAG && !fields.has(FLAG)) {
      fields.report(fields.place(), FileError.MISSING_FIELD.of(FLAG.name()));
    } else if (fields.has(FLAG) && !flag.matches("--[a-z-]+=\\S+")) {
      fields.reportWrong(FLAG.name(), FLAG.shape().expected(), fields.value(FLAG).orElseThrow());
    }
    return new Standard.Changed(
        change, readNodes(fields, NODES.optional()), change == Change.FLAG ? flag : "", heldMs);
  }

  private static String readObservedKey(ObjectReader fields) {
    String key = fields.text(OBSERVED_KEY);
    Optional<Located> written = fields.value(OBSERVED_KEY);
    if (written.isPresent() && !key.startsWith(Fact.KeysObserved.PREFIX)) {
      fields.report(
          written.get().place(),
          FileError.MUST_BE.of(
              OBSERVED_KEY.name(), OBSERVED_KEY.shape().expected(), written.get().describe()));
    }
    return key;
  }

  private static Set<NodeId> readNodes(
      ObjectReader fields, Property<Shape.WordList<String>> field) {
    return fields.words(field).stream().map(NodeId::named).collect(Collectors.toSet());
  }

  private static Set<HistoryOrigin> readOrigins(ObjectReader fields) {
    return fields.value(FROM).orElse(null) instanceof Located.Text
        ? Set.of(fields.word(ORIGIN))
        : ImmutableSet.copyOf(fields.words(ORIGINS));
  }
}
