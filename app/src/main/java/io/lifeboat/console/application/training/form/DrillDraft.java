package io.lifeboat.console.application.training.form;

import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.DrillFormMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Difficulty;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.file.RecordingToDrillConverter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A drill in the form. It edits the JSON instead of a parsed drill, so that what the form does not
 * show is kept, and a draft that exceeds a limit can still be opened and corrected.
 */
public final class DrillDraft {
  /** The malfunctions that need no settings, so that the form can add them. */
  public static final List<MalfunctionKind> ADDABLE =
      List.of(
          MalfunctionKind.LEADER_KILLED,
          MalfunctionKind.NODE_KILLED,
          MalfunctionKind.NODE_FROZEN,
          MalfunctionKind.NODE_ISOLATED);

  private static final long GAP_MS = 10_000;

  private final ObjectNode source;
  private final String comments;
  private final TextEntry title;
  private final TextEntry story;
  private final TextEntry lesson;
  private final TextEntry reference;
  private final NumberEntry timeLimit;
  private final List<MalfunctionDraft> malfunctions = new ArrayList<>();
  private final List<TaskDraft> tasks = new ArrayList<>();
  private final long originalSpanMs;
  private Difficulty difficulty;

  /**
   * @param text a valid drill, or a draft from {@link RecordingToDrillConverter}
   */
  public DrillDraft(String text) {
    source = LongForm.of(text);
    comments = LongForm.comments(text);
    title = new TextEntry(source.path("title"));
    story = new TextEntry(source.path("story"));
    lesson = new TextEntry(source.path("rule"));
    reference = TextEntry.optional(source.at("/rule/section"), DrillParser.MAX_SECTION);
    String grade = KeywordMatcher.normalize(source.path("grade").asString());
    difficulty = Difficulty.valueOf(grade.toUpperCase(Locale.ROOT));
    timeLimit =
        NumberEntry.seconds(
            source.at("/limits/timeMs").asLong(), DrillParser.LEAST_TIME_MS, this::tooShort);
    for (JsonNode each : source.path("malfunctions")) {
      malfunctions.add(new MalfunctionDraft(each.asObject(), this::overLimit));
    }
    originalSpanMs = spanMs();
    source.path("tasks").forEach(each -> tasks.add(new TaskDraft(each.asObject(), this)));
  }

  public TextEntry title() {
    return title;
  }

  public TextEntry story() {
    return story;
  }

  public TextEntry lesson() {
    return lesson;
  }

  public TextEntry reference() {
    return reference;
  }

  public NumberEntry timeLimit() {
    return timeLimit;
  }

  public Difficulty difficulty() {
    return difficulty;
  }

  public void setDifficulty(Difficulty difficulty) {
    this.difficulty = difficulty;
  }

  public List<MalfunctionDraft> malfunctions() {
    return List.copyOf(malfunctions);
  }

  public List<TaskDraft> tasks() {
    return List.copyOf(tasks);
  }

  /** Whether there is room for another malfunction. A removed one can be restored, so it counts. */
  public boolean canAddMalfunction() {
    return malfunctions.size() < DrillParser.MAX_MALFUNCTIONS;
  }

  /** Adds one of {@link #ADDABLE} after the last malfunction, and allows its repair. */
  public MalfunctionDraft addMalfunction(MalfunctionKind kind) {
    JsonNode template =
        JsonMappers.INDENTED.readTree(
            RecordingToDrillConverter.template(kind, starts().getMax() + GAP_MS));
    ArrayNode actions = source.withArrayProperty("actions");
    for (JsonNode repair : template.path("actions")) {
      if (!actions.findValues("do").contains(repair.path("do"))) {
        actions.add(repair);
      }
    }
    MalfunctionDraft added =
        new MalfunctionDraft(template.at("/malfunctions/0").asObject(), this::overLimit);
    malfunctions.add(added);
    return added;
  }

  /** Whether the drill would still have a malfunction and a task without this part. */
  public boolean canRemove(DraftPart part) {
    return switch (part) {
      case MalfunctionDraft _ -> DraftPart.kept(malfunctions).size() > 1;
      case TaskDraft _ -> DraftPart.kept(tasks).size() > 1;
      case HintDraft _ -> true;
    };
  }

  // Mistakes

  /** Why the drill cannot be saved; null if it can. */
  public @Nullable Text refusalReason() {
    Stream<FormField> ofParts =
        Stream.<DraftPart>concat(
                DraftPart.kept(malfunctions).stream(), DraftPart.kept(tasks).stream())
            .flatMap(part -> part.fields().stream());
    if (Stream.concat(Stream.of(title, story, lesson, reference, timeLimit), ofParts)
        .anyMatch(field -> field.mistake() != null)) {
      return Text.of(DrillFormMsg.CORRECT_FIRST);
    }
    if (DraftPart.kept(malfunctions).size() > DrillParser.MAX_MALFUNCTIONS) {
      return Text.of(DrillFormMsg.TOO_MANY, DrillParser.MAX_MALFUNCTIONS);
    }
    DrillFiles.ParseError error = DrillFiles.check(text());
    return error == null ? null : Text.of(DrillFormMsg.INVALID, error.words());
  }

  @Nullable Text overLimit(long ms) {
    return ms > timeLimit.inRange().orElse(DrillParser.MAX_TIME_MS)
        ? Text.of(DrillFormMsg.OVER_LIMIT, NumberEntry.asSeconds(ms))
        : null;
  }

  private @Nullable Text tooShort(long limitMs) {
    long lastCueMs =
        DraftPart.kept(tasks).stream().mapToLong(TaskDraft::earliestStartMs).max().orElse(0);
    // A malfunction that starts too late is marked itself, and the cue only follows it.
    return lastCueMs > limitMs && starts().getMax() <= limitMs
        ? Text.of(DrillFormMsg.OVER_LIMIT, NumberEntry.asSeconds(lastCueMs))
        : null;
  }

  @Nullable Text noPoints() {
    return DraftPart.kept(tasks).stream().allMatch(task -> task.points().parse().orElse(1) == 0)
        ? Text.of(DrillFormMsg.NO_POINTS)
        : null;
  }

  // What tasks need to know about the malfunctions

  boolean hasKind(String kind) {
    return DraftPart.kept(malfunctions).stream().anyMatch(each -> each.hasKind(kind));
  }

  long firstMalfunctionMs() {
    return starts().getMin();
  }

  /** Moves a time after the first malfunction with the last one, if it came after that too. */
  long followLastMalfunction(long brokenMs) {
    return brokenMs < originalSpanMs ? brokenMs : brokenMs - originalSpanMs + spanMs();
  }

  private long spanMs() {
    return starts().getMax() - starts().getMin();
  }

  private LongSummaryStatistics starts() {
    return DraftPart.kept(malfunctions).stream()
        .mapToLong(each -> each.start().orOriginal())
        .summaryStatistics();
  }

  // The file

  /** The drill as JSON, with everything that was entered, valid or not. Comments come first. */
  public String text() {
    ObjectNode drill = source.deepCopy();
    if (title.isChanged() || BuiltInDrills.ALL.contains(source.path("id").asString())) {
      drill.put("id", DrillIds.of(title.value(Language.ENGLISH)));
    }
    drill.put("grade", difficulty.name().toLowerCase(Locale.ROOT));
    title.write(drill, "title");
    story.write(drill, "story");
    drill
        .putArray("malfunctions")
        .addAll(DraftPart.kept(malfunctions).stream().map(MalfunctionDraft::toJson).toList());
    drill.putArray("tasks").addAll(DraftPart.kept(tasks).stream().map(TaskDraft::toJson).toList());
    timeLimit.write(drill.withObjectProperty("limits"), "timeMs");
    lesson.writeInto(drill.withObjectProperty("rule"));
    reference.write(drill.withObjectProperty("rule"), "section");
    return comments + JsonMappers.INDENTED.writeValueAsString(drill);
  }
}
