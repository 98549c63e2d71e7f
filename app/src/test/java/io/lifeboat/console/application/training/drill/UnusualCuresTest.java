package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.training.TrainingClusters;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.rehearsal.CureParser;
import io.lifeboat.console.application.training.rehearsal.Play;
import io.lifeboat.console.application.training.rehearsal.Rehearsal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Cures that meet every task of a shipped drill. They pass only if nothing was given up. */
@Tag("slow")
@Timeout(300)
class UnusualCuresTest {
  private static final long SEED = 7;

  /** A drill with an open item waits for the trainee until its time is over. */
  private static final long SHORT_LIMIT_MS = 35_000;

  @Test
  void drainingRetryStormPasses() throws Exception {
    DrillScore score =
        rehearse(
            "only-three-seconds",
            90_000,
            """
            [{"task": "restore", "do": "choose-level", "level": "maintenance", "durationMs": 8000}]
            """);

    assertThat(score).matches(DrillScore::passed);
  }

  @Test
  void turningEncryptionOffDoesNotPass() throws Exception {
    assertOnlyProtectionsAreMissing(
        rehearse(
            "one-year-later",
            SHORT_LIMIT_MS,
            """
            [{"task": "restore", "do": "set-tolerance", "level": "medium"}]
            """));
  }

  @Test
  void leavingGuardsOffDoesNotPass() throws Exception {
    assertOnlyProtectionsAreMissing(
        rehearse(
            "after-the-power-failure",
            SHORT_LIMIT_MS,
            """
            [{"task": "restore", "do": "switch", "name": "scan-before-start", "on": false},
             {"do": "switch", "name": "scrubbing", "on": false},
             {"do": "switch", "name": "vote-guard", "on": false},
             {"do": "rebuild", "target": "faulty"}]
            """));
  }

  private static void assertOnlyProtectionsAreMissing(DrillScore score) {
    assertThat(score.checklist().items())
        .filteredOn(item -> !item.state().allowsPass())
        .extracting(Checklist.Item::kind)
        .as("%s", score)
        .containsExactly(Checklist.Kind.PROTECTIONS);
    assertThat(score.percent()).as("%s", score).isGreaterThanOrEqualTo(Drill.USUAL_PASS_PERCENT);
    assertThat(score.passed()).isFalse();
  }

  private static DrillScore rehearse(String name, long limitMs, String cure) throws Exception {
    ObjectNode file = JsonMappers.ONE_LINE.readTree(BuiltInDrills.load(name).text()).asObject();
    file.set("cure", JsonMappers.ONE_LINE.readTree(cure));
    file.withObjectProperty("limits").put("timeMs", limitMs);
    for (JsonNode standard : file.get("tasks").findParents("withinMs")) {
      standard.asObject().put("withinMs", Math.min(limitMs, standard.get("withinMs").asLong()));
    }
    Drill drill = DrillParser.parse(name, file.toString());
    Play play =
        new Rehearsal(drill, TrainingClusters.config(drill, SEED), EmbeddedCluster::new, _ -> {})
            .apply(CureParser.parse(name, drill).orElseThrow());
    assertThat(play).isInstanceOf(Play.Scored.class);
    return ((Play.Scored) play).score();
  }
}
