package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One drill from its begin to its score, in real time. */
@Timeout(300)
@Tag("integration")
class DrillOnRealClusterTest {
  @TempDir Path directory;

  @Test
  void modelTraineeScoresSameLiveAndFromRecording() throws Exception {
    Drill drill = BuiltInDrills.load("the-leader-dies");
    PlayedDrill played =
        PlayedDrill.play(
            drill,
            DrillCluster.config(drill, 7).orElseThrow(),
            directory.resolve("drill.jsonl"),
            ModelTrainee.Order.AS_ASKED);
    assertThat(played.status().obstacle()).isNull();
    assertThat(played.live().end()).isEqualTo(DrillEnd.DONE);
    assertThat(played.reducer().progress().response().diagnoses()).anyMatch(Diagnosis::right);
    assertThat(played.recorded().score()).contains(played.live());
    assertThat(played.live().percent()).as(String.join("\n", played.notes())).isGreaterThan(70);
  }
}
