package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.ModelTrainee.Order;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import io.lifeboat.console.application.training.incident.Incident;
import io.lifeboat.console.application.training.oncall.OnCall;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Right solutions pass every shipped drill and incident, and wrong ones fail. The trainees see only
 * what a trainee sees. {@code -Ddrill.names=REGEX} selects drills. The drills on degradation have
 * {@code WrongDegradationRemediesTest}.
 */
@Tag("slow")
@Timeout(300)
class DrillGradingTest {
  private static final Logger log = LoggerFactory.getLogger(DrillGradingTest.class);
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final long SEED = 7;

  /** The limit of a task that a trainee does at once or never. */
  private static final long SHORT_LIMIT_MS = 12_000;

  /** The cases with a mitigation, and two in which the trainee must wait for another team. */
  private static final List<String> CASES =
      List.of(
          "half-dead-switch",
          "dead-connection",
          "fourth-member",
          "only-three-seconds",
          "one-year-later",
          "after-the-renewal",
          "throttled-disks");

  record SeededDrill(Drill drill, long seed) {
    @Override
    public String toString() {
      return drill.id() + ", seed " + seed;
    }
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  static Stream<SeededDrill> shipped() {
    return Stream.concat(
            BuiltInDrills.NAMES.stream()
                .filter(name -> !BuiltInDrills.Chapter.DEGRADATION.drills().contains(name))
                .map(BuiltInDrills::load),
            BuiltInIncidents.all().stream().map(Incident::drill))
        .map(drill -> new SeededDrill(drill, SEED))
        .filter(DrillGradingTest::isSelected);
  }

  static Stream<SeededDrill> onCall() {
    return CASES.stream().map(DrillGradingTest::drawCase).filter(DrillGradingTest::isSelected);
  }

  private static boolean isSelected(SeededDrill each) {
    return each.drill().id().matches(System.getProperty("drill.names", ".*"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource({"shipped", "onCall"})
  void carefulTraineeGetsFullScore(SeededDrill each) throws Exception {
    assertPassed(play(each.drill(), each.seed(), Order.AS_ASKED), 100);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("shipped")
  void repairingBeforeDiagnosingGetsNinetyPercent(SeededDrill each) throws Exception {
    assertPassed(play(each.drill(), each.seed(), Order.REPAIR_FIRST), 90);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("shipped")
  void pressingSuggestedButtonsNeverPasses(SeededDrill each) throws Exception {
    assertNotPassed(play(withShortLimits(each.drill()), each.seed(), Order.NEVER_DIAGNOSES));
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("shipped")
  void harmfulShortcutNeverPasses(SeededDrill each) throws Exception {
    Drill drill = withShortLimits(each.drill(), standard -> !standard.equals("diagnose"));

    PlayedDrill played = play(drill, each.seed(), Order.HARMFUL);

    assertThat(played.status().diagnoses()).as(describe(played)).anyMatch(Diagnosis::right);
    assertNotPassed(played);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("shipped")
  void doingNothingNeverPasses(SeededDrill each) throws Exception {
    assertNotPassed(play(withShortLimits(each.drill()), each.seed(), Order.IDLE));
  }

  private static void assertPassed(PlayedDrill played, int leastPercent) {
    String notes = describe(played);
    assertThat(played.live().end()).as(notes).isEqualTo(DrillEnd.DONE);
    assertThat(played.live().passed()).as(notes).isTrue();
    assertThat(played.live().percent()).as(notes).isGreaterThanOrEqualTo(leastPercent);
    assertThat(played.reducer().progress().malfunctions())
        .as(notes)
        .allMatch(each -> each.diagnosedMicros() != null);
    assertThat(played.malfunctionsWithoutClue()).as("without a clue: " + notes).isEmpty();
    assertThat(played.live().lines())
        .as(notes)
        .noneMatch(line -> ENGLISH.format(line.why()).contains(" 0.0 s"));
  }

  private static void assertNotPassed(PlayedDrill played) {
    assertThat(played.live().passed()).as(describe(played)).isFalse();
  }

  private static String describe(PlayedDrill played) {
    return played.live() + " " + played.notes();
  }

  private static SeededDrill drawCase(String source) {
    return LongStream.range(SEED, SEED + 1_000)
        .mapToObj(seed -> new SeededDrill(OnCall.IN_CONSOLE.draw(seed), seed))
        .filter(each -> each.drill().id().equals(OnCall.NAME + "-" + source))
        .findFirst()
        .orElseThrow();
  }

  private PlayedDrill play(Drill drill, long seed, Order order) throws Exception {
    PlayedDrill played =
        PlayedDrill.play(drill, seed, directory.resolve(drill.id() + ".jsonl"), order);
    DrillScore score = played.live();
    assertThat(score).as("%s %s", played.status(), played.notes()).isNotNull();
    log.warn(
        "{}, {}, seed {}: {} %. {} Lost: {}",
        order,
        drill.id(),
        seed,
        score.percent(),
        ENGLISH.format(DrillFormatter.verdict(score)),
        score.lines().stream()
            .filter(line -> line.points() < line.of())
            .map(line -> line.subject() + " " + ENGLISH.format(line.why()))
            .toList());
    assertThat(played.recorded().score()).as(describe(played)).contains(score);
    return played;
  }

  static Drill withShortLimits(Drill drill) {
    return withShortLimits(drill, standard -> true);
  }

  /** Nothing is learnt from waiting minutes for a trainee who will never act. */
  private static Drill withShortLimits(Drill drill, Predicate<String> isShortened) {
    JsonNode file = JsonMappers.ONE_LINE.readTree(drill.text());
    for (JsonNode task : file.get("tasks")) {
      ObjectNode standard = (ObjectNode) task.get("standard");
      if (standard.has("withinMs") && isShortened.test(standard.get("do").asString())) {
        standard.put("withinMs", SHORT_LIMIT_MS);
      }
    }
    try {
      return DrillParser.parse(drill.id(), file.toString());
    } catch (BadScenarioException e) {
      throw new IllegalStateException(e);
    }
  }
}
