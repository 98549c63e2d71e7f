package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.training.drill.file.BlindDrill;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillParser;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** Drills with another cure, drawn faults or node processes. See also {@link DrillGradingTest}. */
@Tag("slow")
class DrillVariantsTest {
  private static final Logger log = LoggerFactory.getLogger(DrillVariantsTest.class);

  /** Node processes run in real time, where a slow machine may cost some points. */
  private static final int LEAST_PERCENT = 80;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"add-node\", \"node\": \"n4\"",
        "\"replace-node\", \"node\": \"faulty\", \"with\": \"n4\""
      })
  @Timeout(600)
  void addingBeforeRemovingLosesTheQuorum(String step) throws Exception {
    String cure =
        """
        [{"do": %s},
         {"atMs": 30000, "do": "start", "target": "n4"},
         {"atMs": 45000, "do": "remove-node", "target": "faulty"}]
        """
            .formatted(step);
    ObjectNode file =
        JsonMappers.ONE_LINE.readTree(BuiltInDrills.load("water-in-the-rack").text()).asObject();
    file.set("cure", JsonMappers.ONE_LINE.readTree(cure));
    PlayedDrill played =
        PlayedDrill.play(
            DrillParser.parse("hasty", file.toString()), 7, directory.resolve("run.jsonl"));

    String notes = played.live() + String.join("\n", played.notes());
    assertThat(played.live().end()).as(notes).isEqualTo(DrillEnd.DONE);
    assertThat(played.reducer().traineeState().alarms().history())
        .as(notes)
        .anyMatch(each -> each.alarm().kind() == AlarmKind.QUORUM_LOST);
    assertThat(played.reducer().progress().tasks())
        .filteredOn(task -> task.stage() == TaskState.Stage.MISSED)
        .extracting(task -> task.task().id())
        .as(notes)
        .containsExactly("serve");
  }

  /** Draws with every kind that it has among them, and a leader who dies with a link of his. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 7, 13, 14, 18})
  @Timeout(600)
  void modelTraineeEarnsFullScoreOnBlindDrills(long seed) throws Exception {
    PlayedDrill played = play(BlindDrill.drill(), seed);
    assertThat(played.live().points())
        .as(String.join("\n", played.notes()))
        .isEqualTo(played.live().of());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "the-leader-dies",
        "all-processes-run",
        "after-the-power-failure",
        "not-what-he-wrote",
        "work-on-the-switches"
      })
  @Timeout(3_600)
  void modelTraineePassesDrillWithNodeProcesses(String name) throws Exception {
    Drill drill =
        DrillParser.parse(
            name,
            BuiltInDrills.load(name)
                .text()
                .replace("\"cluster\": {", "\"cluster\": {\"processes\": true,"));
    assertThat(drill.initialCluster().hosting()).isEqualTo(Hosting.PROCESSES);
    for (int seed = 1; seed <= Integer.getInteger("drill.runs", 1); seed++) {
      PlayedDrill played = play(drill, seed);
      assertThat(played.live().percent())
          .as(played.live() + String.join("\n", played.notes()))
          .isGreaterThanOrEqualTo(LEAST_PERCENT);
    }
  }

  private PlayedDrill play(Drill drill, long seed) throws Exception {
    PlayedDrill played =
        PlayedDrill.play(drill, seed, directory.resolve(drill.id() + seed + ".jsonl"));
    log.info(
        "{} with seed {}: {} of {} points",
        drill.id(),
        seed,
        played.live().points(),
        played.live().of());
    assertThat(played.live().end()).as(String.join("\n", played.notes())).isEqualTo(DrillEnd.DONE);
    assertThat(played.reducer().progress().malfunctions())
        .as(String.join("\n", played.notes()))
        .hasSize(drill.selectMalfunctions(seed).size())
        .allMatch(each -> each.diagnosedMicros() != null);
    assertThat(played.malfunctionsWithoutClue()).as("without a clue").isEmpty();
    assertThat(played.recorded().score()).contains(played.live());
    return played;
  }
}
