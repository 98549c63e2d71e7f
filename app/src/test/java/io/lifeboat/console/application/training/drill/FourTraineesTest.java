package io.lifeboat.console.application.training.drill;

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
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Every shipped drill and incident, played on real clusters by trainees who see only what a trainee
 * sees. The plays mostly wait, so several run at once. {@code -Ddrill.names=REGEX} selects drills.
 * The drills on degradation have {@code DegradationDrillsPlayedTest}.
 */
@Tag("slow")
@Timeout(3_600)
class FourTraineesTest {
  private static final Logger log = LoggerFactory.getLogger(FourTraineesTest.class);
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final int AT_ONCE = Integer.getInteger("drill.atOnce", 3);
  private static final long SEED = 7;
  private static final int CAREFUL_PERCENT = 90;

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

  private record SeededDrill(Drill drill, long seed) {}

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final SoftAssertions softly = new SoftAssertions();

  @Test
  void carefulTraineeGetsNinetyPercent() throws Exception {
    playAll(Order.AS_ASKED, drill -> drill, this::assertCareful);
  }

  @Test
  void carefulTraineeGetsNinetyPercentOnCall() throws Exception {
    playAll(CASES.stream().map(FourTraineesTest::drawCase), Order.AS_ASKED, this::assertCareful);
  }

  @Test
  void anotherWayAndOrderGetsNinetyPercent() throws Exception {
    playAll(Order.REPAIR_FIRST, drill -> drill, this::assertCareful);
  }

  @Test
  void pressingSuggestedButtonsNeverPasses() throws Exception {
    playAll(
        Order.NEVER_DIAGNOSES,
        FourTraineesTest::withShortLimits,
        (played, notes) -> softly.assertThat(played.live().passed()).as(notes).isFalse());
  }

  @Test
  void harmfulShortcutNeverPasses() throws Exception {
    playAll(
        Order.HARMFUL,
        drill -> withShortLimits(drill, standard -> !standard.equals("diagnose")),
        (played, notes) -> {
          softly.assertThat(played.status().diagnoses()).as(notes).anyMatch(Diagnosis::right);
          softly.assertThat(played.live().passed()).as(notes).isFalse();
        });
  }

  @Test
  void doingNothingNeverPasses() throws Exception {
    playAll(
        Order.IDLE,
        FourTraineesTest::withShortLimits,
        (played, notes) -> softly.assertThat(played.live().passed()).as(notes).isFalse());
  }

  private void assertCareful(PlayedDrill played, String notes) {
    softly.assertThat(played.live().end()).as(notes).isEqualTo(DrillEnd.DONE);
    softly.assertThat(played.live().passed()).as(notes).isTrue();
    softly.assertThat(played.live().percent()).as(notes).isGreaterThanOrEqualTo(CAREFUL_PERCENT);
    softly
        .assertThat(played.reducer().progress().malfunctions())
        .as(notes)
        .allMatch(each -> each.diagnosedMicros() != null);
    softly.assertThat(played.malfunctionsWithoutClue()).as("without a clue: " + notes).isEmpty();
    softly
        .assertThat(played.live().lines())
        .as(notes)
        .noneMatch(line -> ENGLISH.format(line.why()).contains(" 0.0 s"));
  }

  private static SeededDrill drawCase(String source) {
    return LongStream.range(SEED, SEED + 1_000)
        .mapToObj(seed -> new SeededDrill(OnCall.IN_CONSOLE.draw(seed), seed))
        .filter(each -> each.drill().id().equals(OnCall.NAME + "-" + source))
        .findFirst()
        .orElseThrow();
  }

  private void playAll(
      Order order, UnaryOperator<Drill> adapt, BiConsumer<PlayedDrill, String> check)
      throws Exception {
    playAll(
        Stream.concat(
                BuiltInDrills.NAMES.stream()
                    .filter(name -> !BuiltInDrills.Chapter.DEGRADATION.drills().contains(name))
                    .map(BuiltInDrills::load),
                BuiltInIncidents.all().stream().map(Incident::drill))
            .map(drill -> new SeededDrill(adapt.apply(drill), SEED)),
        order,
        check);
  }

  private void playAll(
      Stream<SeededDrill> drills, Order order, BiConsumer<PlayedDrill, String> check)
      throws Exception {
    Map<String, Future<PlayedDrill>> plays = new TreeMap<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE)) {
      drills
          .filter(each -> each.drill().id().matches(System.getProperty("drill.names", ".*")))
          .forEach(each ->
              plays.put(
                  each.drill().id(), pool.submit(() -> play(each.drill(), each.seed(), order))));
    }
    for (Map.Entry<String, Future<PlayedDrill>> each : plays.entrySet()) {
      PlayedDrill played = each.getValue().get();
      String notes = each.getKey() + " " + played.status() + " " + played.notes();
      softly.assertThat(played.live()).as(notes).isNotNull();
      if (played.live() != null) {
        softly.assertThat(played.recorded().score()).as(notes).contains(played.live());
        check.accept(played, each.getKey() + " " + played.live() + " " + played.notes());
      }
    }
    softly.assertAll();
  }

  private PlayedDrill play(Drill drill, long seed, Order order) throws Exception {
    PlayedDrill played =
        PlayedDrill.play(drill, seed, directory.resolve(drill.id() + ".jsonl"), order);
    DrillScore score = played.live();
    log.warn(
        "{}, {}, seed {}: {}",
        order,
        drill.id(),
        seed,
        score == null
            ? played.status().obstacle()
            : "%d %%. %s Lost: %s"
                .formatted(
                    score.percent(),
                    ENGLISH.format(DrillFormatter.verdict(score)),
                    score.lines().stream()
                        .filter(line -> line.points() < line.of())
                        .map(line -> line.subject() + " " + ENGLISH.format(line.why()))
                        .toList()));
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
