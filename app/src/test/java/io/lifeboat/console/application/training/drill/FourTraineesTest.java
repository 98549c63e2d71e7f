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
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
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

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final SoftAssertions softly = new SoftAssertions();

  @Test
  void carefulTraineeGetsNinetyPercent() throws Exception {
    assertCareful(Order.AS_ASKED);
  }

  @Test
  void anotherWayAndOrderGetsNinetyPercent() throws Exception {
    assertCareful(Order.REPAIR_FIRST);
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

  private void assertCareful(Order order) throws Exception {
    playAll(
        order,
        drill -> drill,
        (played, notes) -> {
          softly.assertThat(played.live().end()).as(notes).isEqualTo(DrillEnd.DONE);
          softly.assertThat(played.live().passed()).as(notes).isTrue();
          softly
              .assertThat(played.live().percent())
              .as(notes)
              .isGreaterThanOrEqualTo(CAREFUL_PERCENT);
          softly
              .assertThat(played.reducer().progress().malfunctions())
              .as(notes)
              .allMatch(each -> each.diagnosedMicros() != null);
          softly
              .assertThat(played.live().lines())
              .as(notes)
              .noneMatch(line -> ENGLISH.format(line.why()).contains(" 0.0 s"));
        });
  }

  private void playAll(
      Order order, UnaryOperator<Drill> adapt, BiConsumer<PlayedDrill, String> check)
      throws Exception {
    Map<String, Future<PlayedDrill>> plays = new TreeMap<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE)) {
      Stream.concat(
              BuiltInDrills.NAMES.stream().map(BuiltInDrills::load),
              BuiltInIncidents.all().stream().map(Incident::drill))
          .filter(drill -> drill.id().matches(System.getProperty("drill.names", ".*")))
          .forEach(
              drill -> plays.put(drill.id(), pool.submit(() -> play(adapt.apply(drill), order))));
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

  private PlayedDrill play(Drill drill, Order order) throws Exception {
    PlayedDrill played =
        PlayedDrill.play(drill, SEED, directory.resolve(drill.id() + ".jsonl"), order);
    DrillScore score = played.live();
    log.warn(
        "{}, {}, seed {}: {}",
        order,
        drill.id(),
        SEED,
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
