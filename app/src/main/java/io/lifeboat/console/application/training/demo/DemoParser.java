package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.format.Alternatives;
import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.ClusterFields;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.demo.Demo.Condition;
import io.lifeboat.console.application.training.demo.Demo.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a demonstration. An error is reported with its line and column. */
public final class DemoParser {
  public static final int MAX_KIB = 256;

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\p{Alpha}+\\}");
  private static final int MAX_PARTS = 100;
  private static final int MAX_STEPS = 10;
  private static final int MAX_TITLE_CHARS = 80;
  public static final int MAX_CAPTION_CHARS = 300;
  private static final int MAX_NOTES_CHARS = 600;
  public static final int MAX_CHAPTER_CHARS = 30;
  private static final int MAX_LESSON_CHARS = 100;
  private static final long MAX_MS = 120_000;
  private static final long HOUR_MS = 3_600_000;

  private static final Property<Shape.Obj> SAY = BilingualText.property("say", MAX_CAPTION_CHARS);
  private static final String REVERT = CommandKind.REVERT.word();
  private static final Shape.Tagged STEP = StepKinds.BY_HAND.without("stage-step", REVERT);
  private static final Property<Shape.ListOf> STEPS =
      Property.list("do", STEP, 1, MAX_STEPS, FileError.STEPS).optional();
  private static final Property<Shape.Flag> HEAL = Property.flag("heal", false);
  private static final Property<Shape.Obj> NOTES =
      BilingualText.property("notes", MAX_NOTES_CHARS).optional();
  private static final Property<Shape.Obj> CHAPTER =
      BilingualText.property("chapter", MAX_CHAPTER_CHARS).optional();
  private static final Property<Shape.ListOf> SETUP =
      Property.list("setup", STEPS.shape().item(), 0, MAX_STEPS, FileError.STEPS);
  private static final Property<Shape.Words<Condition>> UNTIL =
      Property.constant("until", Condition.NOTHING);
  private static final Property<Shape.Whole> AT_MOST =
      Property.whole("atMostMs", 0, MAX_MS, 60_000);
  private static final Property<Shape.Whole> REST = Property.whole("restMs", 1_000, MAX_MS, 15_000);
  private static final Property<Shape.Words<Demo.ReplayPoint>> AGAIN =
      Property.constant("again", Demo.ReplayPoint.class).optional();
  private static final Property<Shape.Words<Measure>> FIGURE =
      Property.constant("figure", Measure.class).optional();
  private static final Property<Shape.Obj> LESSON =
      BilingualText.property("lesson", MAX_LESSON_CHARS).optional();
  private static final Shape.Obj PART =
      Shape.Obj.of(
          FileError.A_PART.of(),
          SAY,
          StagePicture.FIELD,
          StageSlide.FIELD,
          HEAL,
          STEPS,
          UNTIL,
          AT_MOST,
          REST,
          AGAIN,
          NOTES,
          CHAPTER,
          SETUP,
          FIGURE,
          LESSON);

  private static final Property<Shape.Text> ID =
      Property.text("id", FileError.A_NAME.of(), 60).optional();
  private static final Property<Shape.Obj> TITLE = BilingualText.property("title", MAX_TITLE_CHARS);
  private static final Property<Shape.Whole> MINUTES = Property.whole("minutes", 1, 60).optional();
  private static final Property<Shape.Words<ToleranceLevel>> TOLERANCE =
      Property.constant("tolerance", ToleranceLevel.MEDIUM);
  private static final Property<Shape.ListOf> PARTS =
      Property.list("parts", PART, 1, MAX_PARTS, FileError.PARTS);

  public static final Shape.Obj SHAPE =
      Shape.Obj.of(
          FileError.A_DEMONSTRATION.of(),
          ID,
          TITLE,
          MINUTES,
          ClusterFields.ALGORITHM,
          ClusterFields.NODES,
          ClusterFields.SYSTEM,
          TOLERANCE,
          PARTS);

  private DemoParser() {}

  public static Demo parse(String file, String text) throws BadScenarioException {
    Located document = Located.parse(file, text);
    return ObjectReader.strictly(file, mistakes -> read(document, mistakes));
  }

  /** Reads as much as possible. After a mistake, the result must not be shown. */
  public static Demo read(Located document, Mistakes mistakes) {
    ObjectReader file = ObjectReader.of(document, SHAPE, mistakes);
    SystemDescription system = ClusterFields.system(file);
    int nodes = ClusterFields.nodes(file, system);
    Supplier<StepKinds.Context> contexts =
        () -> StepKinds.Context.byHand(nodes, HOUR_MS, WorkloadSettings.DEFAULT).in(system);
    Algorithm algorithm = file.word(ClusterFields.ALGORITHM);
    ToleranceLevel tolerance = file.word(TOLERANCE);
    List<ObjectReader> written =
        file.list(PARTS).stream().map(part -> ObjectReader.of(part, PART, mistakes)).toList();
    List<ObjectReader> teaching = written.stream().filter(part -> part.has(LESSON)).toList();
    teaching.stream()
        .skip(TalkLesson.MAX_COUNT)
        .forEach(part ->
            part.report(part.place(LESSON), FileError.TOO_MANY_LESSONS.of(TalkLesson.MAX_COUNT)));
    List<Part> parts =
        written.stream().map(part -> readPart(part, contexts, !teaching.isEmpty())).toList();
    return new Demo(
        file.has(ID) ? file.text(ID) : mistakes.file(),
        BilingualText.read(file, TITLE),
        (int) file.wholeNumberOr(MINUTES, Demo.minutesOf(parts)),
        parts,
        seed ->
            ClusterConfig.defaults(seed)
                .withSize(nodes)
                .withSystem(system)
                .withTimeouts(
                    ClusterConfig.electionTimeoutMsFor(system),
                    ClusterConfig.heartbeatMsFor(system))
                .withAlgorithm(algorithm)
                .withTolerance(tolerance)
                .withPolicy(policy()),
        Demo.Mode.TALK,
        TalkPosition.TITLE,
        null);
  }

  /** The policy with which the cluster of every talk starts. */
  public static PolicySource policy() {
    return BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA);
  }

  private static Demo.@Nullable Chapter readChapter(
      ObjectReader part, Supplier<StepKinds.Context> contexts) {
    // A setup without a chapter is reported as a missing field.
    if (!part.has(CHAPTER) && !part.has(SETUP)) {
      return null;
    }
    return new Demo.Chapter(
        BilingualText.read(part, Property.of(CHAPTER.name(), CHAPTER.shape())),
        part.has(SETUP) ? readSteps(part, SETUP, contexts) : null);
  }

  private static List<Step> readSteps(
      ObjectReader part, Property<Shape.ListOf> field, Supplier<StepKinds.Context> contexts) {
    StepKinds.Context context = contexts.get();
    List<Step> steps = new ArrayList<>();
    for (Located value : part.list(field)) {
      if (isRevert(value)) {
        part.report(value.place(), FileError.NO_REVERT_ON_STAGE.of());
      } else {
        ObjectReader.of(value, STEP, part.mistakes())
            .ifPresent(step -> steps.add(StepKinds.read(step, context)));
      }
    }
    return steps;
  }

  private static boolean isRevert(Located value) {
    return value instanceof Located.Obj step
        && step.fields().get(STEP.tag())
            instanceof Located.Field(Located.Place _, Located.Text word)
        && KeywordMatcher.normalize(word.text()).equals(REVERT);
  }

  private static Part readPart(
      ObjectReader part, Supplier<StepKinds.Context> contexts, boolean hasLessons) {
    List<Step> steps = readSteps(part, STEPS, contexts);
    BilingualText say = BilingualText.read(part, SAY);
    PLACEHOLDER
        .matcher(say.english() + " " + say.chinese())
        .results()
        .map(MatchResult::group)
        .filter(word -> !Demo.PLACEHOLDERS.contains(word))
        .forEach(word ->
            part.report(
                part.place(SAY),
                FileError.UNKNOWN_WORD.of(word, SAY.name()),
                Alternatives.anyOf(Demo.PLACEHOLDERS)));
    Condition until = part.word(UNTIL);
    Measure implied = hasLessons ? null : measureOf(until);
    return part.locate(
        new Part(
            say,
            StagePicture.read(part),
            StageSlide.read(part),
            part.yesOrNo(HEAL),
            steps,
            until,
            part.wholeNumber(AT_MOST),
            part.wholeNumber(REST),
            part.has(AGAIN) ? part.word(AGAIN) : null,
            false,
            part.has(NOTES) ? BilingualText.read(part, NOTES) : null,
            readChapter(part, contexts),
            part.has(FIGURE) ? part.word(FIGURE) : implied,
            part.has(LESSON) ? BilingualText.read(part, LESSON) : null),
        part.place());
  }

  /** A file without lessons gets the figure of each mechanism that it waits for. */
  private static @Nullable Measure measureOf(Condition until) {
    return switch (until) {
      case DIFFERENT -> Measure.FOUND;
      case NEW_LEADER -> Measure.UNSERVED;
      case DEGRADED, COPING -> Measure.CRITICAL;
      default -> null;
    };
  }
}
