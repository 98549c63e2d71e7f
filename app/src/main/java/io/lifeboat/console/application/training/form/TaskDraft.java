package io.lifeboat.console.application.training.form;

import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A task in the form. */
public final class TaskDraft extends DraftPart {
  private static final String CUE = "cue";
  private static final String STANDARD = "standard";
  private static final String WITHIN = "withinMs";
  private static final String MOST = "mostMs";
  private static final String AT = "atMs";
  private static final String BROKEN = "brokenMs";
  private static final String AFTER = "after";
  private static final String MALFUNCTION = "malfunction";
  private static final List<String> TRIGGERS = List.of(AT, BROKEN, "alarms", AFTER);
  private static final double MS_PER_SECOND = 1e3;

  private final DrillDraft drill;
  private final ObjectNode source;
  private final JsonNode standard;
  private final TextEntry cue;
  private final @Nullable NumberEntry time;
  private final NumberEntry points;
  private final TextEntry met;
  private final TextEntry notMet;
  private final List<HintDraft> hints = new ArrayList<>();

  TaskDraft(ObjectNode source, DrillDraft drill) {
    this.drill = drill;
    this.source = source;
    standard = source.path(STANDARD);
    cue = new TextEntry(source.path(CUE));
    JsonNode limit = standard.path(timeField());
    long leastMs = limitsOutage() ? 0 : DrillParser.LEAST_TASK_MS;
    time = limit.isNumber() ? NumberEntry.seconds(limit.asLong(), leastMs, drill::overLimit) : null;
    points = NumberEntry.points(source.path("points").asLong(), any -> drill.noPoints());
    met = new TextEntry(source.path("met"));
    notMet = new TextEntry(source.path("notMet"));
    source.path("hints").forEach(hint -> hints.add(new HintDraft(hint.asObject())));
  }

  public TextEntry cue() {
    return cue;
  }

  /** The time limit or the outage allowed; null if the task has neither. */
  public @Nullable NumberEntry time() {
    return time;
  }

  public boolean limitsOutage() {
    return standard.has(MOST);
  }

  private String timeField() {
    return limitsOutage() ? MOST : WITHIN;
  }

  public NumberEntry points() {
    return points;
  }

  public TextEntry met() {
    return met;
  }

  public TextEntry notMet() {
    return notMet;
  }

  public List<HintDraft> hints() {
    return List.copyOf(hints);
  }

  /** Whether there is room for another hint. A removed one can be restored, so it counts. */
  public boolean canAddHint() {
    return hints.size() < DrillParser.MAX_HINTS;
  }

  public HintDraft addHint() {
    HintDraft hint =
        new HintDraft(
            source
                .objectNode()
                .put("cost", DrillParser.USUAL_HINT_COST)
                .put(BilingualText.PLAIN, ""));
    hints.add(hint);
    return hint;
  }

  /** The task's number in the form, and what the trainee must achieve. */
  public Text heading() {
    return Text.of(DrillFormMsg.TASK, number(), goal());
  }

  private int number() {
    return drill.tasks().indexOf(this) + 1;
  }

  private DrillFormMsg goal() {
    return switch (KeywordMatcher.normalize(standard.path("do").asString())) {
      case "acknowledge" -> DrillFormMsg.GOAL_ACKNOWLEDGE;
      case "diagnose" -> DrillFormMsg.GOAL_DIAGNOSE;
      case "level" -> DrillFormMsg.GOAL_LEVEL;
      case "restore-service" -> DrillFormMsg.GOAL_RESTORE_SERVICE;
      case "nodes-running" -> DrillFormMsg.GOAL_NODES_RUNNING;
      case "margin" -> DrillFormMsg.GOAL_MARGIN;
      case "replicas-agree" -> DrillFormMsg.GOAL_REPLICAS_AGREE;
      case "nothing-broken" -> DrillFormMsg.GOAL_NOTHING_BROKEN;
      case "keep-serving" -> DrillFormMsg.GOAL_KEEP_SERVING;
      case "keep-data" -> DrillFormMsg.GOAL_KEEP_DATA;
      default -> DrillFormMsg.GOAL_ACT;
    };
  }

  /** When the task starts. */
  public Text start() {
    ObjectNode trigger = trigger();
    TaskDraft before = awaited(trigger);
    if (before != null) {
      return Text.of(DrillFormMsg.FROM_TASK, before.number());
    }
    double seconds = delayMs() / MS_PER_SECOND;
    if (trigger.has(AT)) {
      return seconds == 0
          ? Text.of(DrillFormMsg.FROM_START)
          : Text.of(DrillFormMsg.FROM_TIME, seconds);
    }
    return trigger.has(BROKEN)
        ? Text.of(DrillFormMsg.FROM_MALFUNCTION, seconds)
        : Text.of(DrillFormMsg.FROM_ALARM);
  }

  /** The earliest time at which the task can start, as far as its own cue says. */
  long earliestStartMs() {
    return delayMs() + (trigger().has(BROKEN) ? drill.firstMalfunctionMs() : 0);
  }

  private long delayMs() {
    ObjectNode trigger = trigger();
    return trigger.path(trigger.has(AT) ? AT : BROKEN).asLong(0);
  }

  /**
   * The part of the cue that says when. A task that followed a removed task starts in its place. A
   * diagnosis of everything keeps its distance from the last malfunction.
   */
  private ObjectNode trigger() {
    ObjectNode trigger = source.path(CUE).asObject().deepCopy().retain(TRIGGERS);
    TaskDraft before = awaited(trigger);
    if (before != null && before.isRemoved()) {
      return before.trigger();
    }
    if (trigger.has(BROKEN) && goal() == DrillFormMsg.GOAL_DIAGNOSE && !standard.has(MALFUNCTION)) {
      trigger.put(BROKEN, drill.followLastMalfunction(trigger.path(BROKEN).asLong()));
    }
    return trigger;
  }

  private @Nullable TaskDraft awaited(ObjectNode trigger) {
    String id = KeywordMatcher.normalize(trigger.path(AFTER).asString(""));
    return drill.tasks().stream()
        .filter(task -> KeywordMatcher.normalize(task.source.path("id").asString()).equals(id))
        .findFirst()
        .orElse(null);
  }

  @Override
  List<FormField> fields() {
    List<FormField> fields = new ArrayList<>(List.of(cue, points, met, notMet));
    if (time != null) {
      fields.add(time);
    }
    kept(hints).forEach(hint -> fields.addAll(hint.fields()));
    return fields;
  }

  ObjectNode toJson() {
    ObjectNode task = source.deepCopy();
    ObjectNode newCue = trigger().setAll(task.withObjectProperty(CUE).remove(TRIGGERS));
    cue.writeInto(newCue);
    task.set(CUE, newCue);
    ObjectNode newStandard = task.withObjectProperty(STANDARD);
    if (time != null) {
      time.write(newStandard, timeField());
    }
    if (standard.has(MALFUNCTION) && !drill.hasKind(standard.path(MALFUNCTION).asString())) {
      // The malfunction was removed, so the task is to diagnose those that remain.
      newStandard.remove(MALFUNCTION);
    }
    points.write(task, "points");
    met.write(task, "met");
    notMet.write(task, "notMet");
    if (!hints.isEmpty()) {
      task.putArray("hints").addAll(kept(hints).stream().map(HintDraft::toJson).toList());
    }
    return task;
  }
}
