package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Fields;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.demo.Demo.Condition;
import io.lifeboat.console.application.training.demo.Demo.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a demonstration. An error is reported with its line and column. */
public final class DemoParser {
  public static final int MAX_KIB = 256;

  private static final List<String> FIELDS =
      List.of("id", "title", "minutes", "algorithm", "nodes", "parts");
  private static final List<String> PART =
      List.of("say", "show", "do", "until", "atMostMs", "restMs", "again");
  private static final Pattern UNKNOWN_PLACEHOLDER =
      Pattern.compile("\\{(?!(leader|lost|damaged|term)\\})\\p{Alpha}+\\}");
  private static final int MAX_PARTS = 100;
  private static final int MAX_STEPS = 10;
  private static final int MAX_TITLE_CHARS = 80;
  private static final int MAX_CAPTION_CHARS = 300;
  private static final long MAX_MS = 120_000;
  private static final long HOUR_MS = 3_600_000;

  private DemoParser() {}

  public static Demo parse(String file, String text) throws BadScenarioException {
    Fields fields =
        new Fields(file, Located.parse(file, text), FileError.A_DEMONSTRATION.of(), FIELDS);
    int nodes =
        (int) fields.wholeNumber("nodes", 1, ClusterConfig.MAX_SIZE, ClusterConfig.DEFAULT_SIZE);
    Algorithm algorithm = ScenarioParser.algorithm(fields);
    List<Part> parts = new ArrayList<>();
    for (Located part :
        fields.list(
            "parts", FileError.LIST_FROM_TO.of(1, MAX_PARTS, FileError.PARTS.of()), 1, MAX_PARTS)) {
      parts.add(parsePart(file, new Fields(file, part, FileError.A_PART.of(), PART), nodes));
    }
    long ms = parts.stream().mapToLong(part -> part.lastStepMs() + part.restMs()).sum();
    return new Demo(
        fields.has("id") ? fields.text("id", FileError.A_NAME.of(), 60) : file,
        BilingualText.read(file, fields, "title", MAX_TITLE_CHARS),
        (int) fields.wholeNumber("minutes", 1, 60, Math.max(1, Math.round(ms / 60_000.0))),
        parts,
        seed ->
            ClusterConfig.defaults(seed)
                .withSize(nodes)
                .withAlgorithm(algorithm)
                .withTolerance(ToleranceLevel.MEDIUM)
                .withPolicy(
                    BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA)),
        false);
  }

  private static Part parsePart(String file, Fields part, int nodes) throws BadScenarioException {
    List<Step> steps = new ArrayList<>();
    if (part.has("do")) {
      StepKinds.Context context = new StepKinds.Context(nodes, HOUR_MS, WorkloadSettings.DEFAULT);
      for (Located each :
          part.list("do", FileError.LIST_OF.of(FileError.STEPS.of()), 1, MAX_STEPS)) {
        Step step = StepKinds.read(file, each, context);
        if (step.action() instanceof StepAction.Revert) {
          throw part.problem(part.place("do"), FileError.UNKNOWN_WORD.of(step.word(), "do"));
        }
        steps.add(step);
      }
    }
    BilingualText say = BilingualText.read(file, part, "say", MAX_CAPTION_CHARS);
    Matcher unknown = UNKNOWN_PLACEHOLDER.matcher(say.english() + " " + say.chinese());
    if (unknown.find()) {
      throw part.problem(part.place("say"), FileError.UNKNOWN_WORD.of(unknown.group(), "say"));
    }
    return new Part(
        say,
        StagePicture.read(part),
        steps,
        part.has("until") ? part.constant("until", Condition.class) : Condition.NOTHING,
        part.wholeNumber("atMostMs", 0, MAX_MS, 60_000),
        part.wholeNumber("restMs", 1_000, MAX_MS, 15_000),
        part.has("again") ? part.constant("again", Demo.ReplayPoint.class) : null,
        false);
  }
}
