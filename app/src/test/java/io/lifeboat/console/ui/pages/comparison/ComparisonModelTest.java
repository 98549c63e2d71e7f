package io.lifeboat.console.ui.pages.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.scenario.comparison.ComparedCluster;
import io.lifeboat.console.application.scenario.comparison.ComparedRuns;
import io.lifeboat.console.application.scenario.comparison.ComparisonController;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults.Column;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults.RequestSample;
import io.lifeboat.console.application.state.timeline.AxisScale;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  @Test
  void burstDoesNotFlattenChart() {
    List<RequestSample> moments =
        List.of(
            new RequestSample(0, 1, 200, 0, 0),
            new RequestSample(1, 2, 210, 0, 0),
            new RequestSample(2, 3, 0, 40, 0),
            new RequestSample(3, 4, 2_600, 0, 0));
    Column column =
        new Column("low", Map.of(), ComparisonMsg.VERDICT_HOLDS, null, 4, moments, List.of());
    assertThat(
            ServiceChartScale.of(
                    new ComparisonResults("steady", 7, null, List.of(column), List.of()))
                .top())
        .isEqualTo(500);
  }

  @Test
  void allChartsShareScales() {
    comparisons.run(model.order().orElseThrow());
    ServiceChartScale scale = ServiceChartScale.of(Objects.requireNonNull(comparisons.view()));
    assertThat(scale).isEqualTo(new ServiceChartScale(15, 200));
    assertThat(scale.tickInterval()).isEqualTo(2);
    assertThat(scale.x(7.5)).isEqualTo(0.5);
    assertThat(scale.x(99)).isEqualTo(1);
    assertThat(scale.y(50)).isEqualTo(0.25);
    assertThat(AxisScale.roundUp(201)).isEqualTo(500);
    assertThat(AxisScale.roundUp(1)).isEqualTo(1);
  }
}
