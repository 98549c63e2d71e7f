package io.lifeboat.console.application.training.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.Poller;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.TrainingClusters;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Wrong plays of each drill on degradation; {@link ShippedCuresTest} plays the solutions. {@code
 * -Ddrill.plays=left-on:nothing,the-crawler:shed-batch+stale-reads} plays others, and logs their
 * debriefs. A play is {@code solution}, {@code nothing}, {@code everything} or switches joined by
 * {@code +}. Among these, {@code medium} raises the tolerance level, and {@code solution} adds the
 * first step of the solution.
 */
@Tag("slow")
@Timeout(300)
class WrongDegradationRemediesTest {
  private static final Logger log = LoggerFactory.getLogger(WrongDegradationRemediesTest.class);
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final long SEED = Long.getLong("drill.seed", 7);
  private static final String SOLUTION = "solution";
  private static final String EVERYTHING =
      "read-only+shed-normal+shed-batch+pause-scans+stale-reads+queue-writes";
  private static final String WRONG_PLAYS =
      "the-campaign:shed-normal,the-crawler:shed-batch,the-campaign:medium,no-majority:everything,"
          + "stop-the-damage:everything,the-new-policy:solution+shed-batch,left-on:stale-reads";

  /** The trainee finishes this long after the last step, rather than wait for the time limits. */
  private static final long PATIENCE_MS = 25_000;

  static List<String> plays() {
    return List.of(System.getProperty("drill.plays", WRONG_PLAYS).split(",", -1));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("plays")
  void onlyTheSolutionPasses(String name) throws Exception {
    Debrief debrief = play(name);

    assertThat(debrief.score().passed())
        .as("%s", describe(debrief))
        .isEqualTo(name.endsWith(SOLUTION));
  }

  private static Debrief play(String name) throws Exception {
    String[] parts = name.split(":", -1);
    Drill drill = withPlay(BuiltInDrills.load(parts[0]), parts[1]);
    List<CureStep> steps = CureParser.parse(drill.id(), drill).orElseThrow();
    long finishMs =
        PATIENCE_MS
            + steps.stream()
                .flatMap(step -> Stream.ofNullable(step.atMs()))
                .reduce(PATIENCE_MS, Math::max);
    try (EmbeddedCluster cluster = new EmbeddedCluster(TrainingClusters.config(drill, SEED));
        DrillSession session = DrillSession.of(cluster, drill, SEED)) {
      CureRunner runner = new CureRunner(cluster, drill, SEED, steps, 0);
      RoutineResponder responder = new RoutineResponder(cluster, session, 0);
      cluster.subscribe(runner);
      TrainingClusters.start(cluster);
      new Poller(
              cluster.environment(),
              Duration.ofMillis(drill.limits().timeMs()),
              Duration.ofMillis(100))
          .until(
              "the end of the drill",
              () -> {
                DrillProgress progress = session.reducer().progress();
                if (progress != null) {
                  runner.act(progress);
                  responder.act(progress, session.reducer().traineeState(), runner.isBusy());
                  if (PlayTime.nowMs(progress) > finishMs && !name.endsWith(SOLUTION)) {
                    session.giveUp();
                  }
                }
                return session.status().phase().hasEnded();
              });
      DrillReducer reducer = session.reducer();
      Debrief debrief = Debrief.of(reducer, reducer.progress());
      log.warn("Played {}, seed {}: {}", name, SEED, describe(debrief));
      return debrief;
    }
  }

  /**
   * The play does all else as the solution does: it diagnoses, restores, and releases its switches
   * at the same moment. Only the remedy differs.
   */
  private static Drill withPlay(Drill drill, String play) throws Exception {
    if (play.equals(SOLUTION)) {
      return drill;
    }
    List<String> remedies = List.of(play.replace("everything", EVERYTHING).split("\\+", -1));
    List<String> switches =
        remedies.stream()
            .filter(name -> !Set.of("nothing", "medium", SOLUTION).contains(name))
            .toList();
    ObjectNode file = JsonMappers.tree(drill.text()).asObject();
    JsonNode solution = file.get("cure");
    ArrayNode cure = file.putArray("cure");
    String firstTask = solution.get(0).get("task").asString();
    switches.forEach(name ->
        cure.addObject()
            .put("task", firstTask)
            .put("do", "force-switch")
            .put("name", name)
            .put("position", "forced-on")
            .put("local", solution.get(0).has("local")));
    if (remedies.contains(SOLUTION)) {
      cure.add(solution.get(0));
    }
    if (remedies.contains("medium")) {
      cure.addObject().put("task", firstTask).put("do", "set-tolerance").put("level", "medium");
    }
    for (int i = 1; i < solution.size(); i++) {
      ObjectNode step = solution.get(i).asObject();
      if (step.has("name")) {
        switches.forEach(name -> cure.add(step.deepCopy().put("name", name)));
      } else {
        cure.add(step);
      }
    }
    return DrillParser.parse(drill.id(), file.toString());
  }

  private static String describe(Debrief debrief) {
    return Stream.of(
            Stream.of(DrillFormatter.outcome(debrief.score())),
            debrief.account().stream(),
            debrief.score().lines().stream().map(line -> line.why()),
            debrief.score().checklist().items().stream().map(Checklist.Item::describe),
            debrief.reasons().evidence().stream(),
            DrillFormatter.times(debrief.drill(), debrief.score().times()).stream())
        .flatMap(lines -> lines)
        .map(ENGLISH::format)
        .collect(Collectors.joining("\n  "));
  }
}
