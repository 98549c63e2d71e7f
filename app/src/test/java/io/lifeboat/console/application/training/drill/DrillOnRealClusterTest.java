package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One drill from its begin to its score, on a cluster that is really there. */
@Timeout(300)
@Tag("integration")
class DrillOnRealClusterTest {
  @TempDir Path directory;

  @Test
  void modelTraineeScoresSameLiveAndFromRecording() throws Exception {
    PlayedDrill played =
        PlayedDrill.play(
            BuiltInDrills.load("the-leader-dies"), 7, directory.resolve("drill.jsonl"));
    assertThat(played.status().obstacle()).isNull();
    assertThat(played.live().end()).isEqualTo(DrillEnd.DONE);
    assertThat(played.reducer().progress().response().diagnoses()).anyMatch(Diagnosis::right);
    assertThat(played.recorded().score()).contains(played.live());
    assertThat(played.live().percent()).as(String.join("\n", played.notes())).isGreaterThan(70);
  }
}
