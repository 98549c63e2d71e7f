package io.lifeboat.console.ui.pages.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.scenario.comparison.ComparedCluster;
import io.lifeboat.console.application.scenario.comparison.ComparedRuns;
import io.lifeboat.console.application.scenario.comparison.ComparisonController;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ComparisonModelTest {
  private final ComparisonController comparisons =
      new ComparisonController(
          (scenario, config, variant) -> ComparedRuns.run(scenario.name(), config.seed(), variant),
          task ->
              new Thread(task) {
                @Override
                public void start() {
                  task.run();
                }
              },
          Runnable::run);
  private final ComparisonModel model = new ComparisonModel(comparisons, "leader-loss");

  private static @Nullable Object key(@Nullable Text text) {
    return text == null ? null : text.key();
  }

  @Test
  void defaultsToFourLevelsAndArbitrarySeed() {
    assertThat(model.refusalReason()).isNull();
    assertThat(model.order().orElseThrow().clusters())
        .containsExactly(
            ComparedCluster.NONE,
            ComparedCluster.LOW,
            ComparedCluster.MEDIUM,
            ComparedCluster.HIGH);
    assertThat(model.order().orElseThrow().seed()).isPositive();
    assertThat(model.status()).isNull();
    assertThat(model.canSave()).isFalse();
    assertThat(model.progressFraction()).isNegative();
  }

  @Test
  void reportsMissingInput() {
    for (ComparedCluster cluster : ComparedCluster.values()) {
      model.choose(cluster, false);
    }
    assertThat(key(model.refusalReason())).isEqualTo(ComparisonMsg.CANNOT_NO_CLUSTER);
    assertThat(model.order()).isEmpty();
    model.choose(ComparedCluster.BACKUP, true);
    assertThat(model.refusalReason()).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "seven", "1.5", "1234567890123456789", "--1", "７"})
  void requiresIntegerSeed(String typed) {
    model.setSeedText(typed);
    assertThat(key(model.refusalReason())).isEqualTo(ComparisonMsg.CANNOT_SEED);
    assertThat(model.order()).isEmpty();
  }

  @Test
  void enablesSaveAfterRun() {
    model.setSeedText(" 7 ");
    comparisons.run(model.order().orElseThrow());
    assertThat(key(model.status())).isEqualTo(ComparisonMsg.NOTE_DONE);
    assertThat(model.canSave()).isTrue();
    assertThat(model.canCancel()).isFalse();
    assertThat(model.fileName()).isEqualTo("compare-leader-loss-7.json");
  }
}
