package io.lifeboat.console.application.command;

import static io.lifeboat.cluster.model.DegradeSwitch.PAUSE_SCANS;
import static io.lifeboat.cluster.model.DegradeSwitch.READ_ONLY;
import static io.lifeboat.cluster.model.DegradeSwitch.SHED_BATCH;
import static io.lifeboat.cluster.model.DegradeSwitch.SHED_NORMAL;
import static io.lifeboat.cluster.model.DegradeSwitch.STALE_READS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With a load of 100 normal writes a second. {@link ShopSwitchesTest} has the shop. */
class SwitchForecastTest {
  private static SwitchForecast.Effect effectOf(DegradeSwitch name, ServiceLevel level) {
    List<ClassTreatment> table = Degradations.table(level);
    Facts facts =
        Facts.healthy(3)
            .add(new Fact.TreatmentsChanged(table, Degradations.health(true, 5), null))
            .add(Degradations.figures(25, 0));
    return SwitchForecast.of(facts.state()).orElseThrow().effectOf(name);
  }

  @Test
  void switchAffectsOnlyItsRequests() {
    for (DegradeSwitch each : List.of(READ_ONLY, SHED_NORMAL)) {
      assertThat(effectOf(each, ServiceLevel.NORMAL).perSecond()).isCloseTo(100, within(0.01));
      assertThat(effectOf(each, ServiceLevel.NORMAL).loadShare()).isCloseTo(1, within(0.01));
    }
    for (DegradeSwitch each : List.of(SHED_BATCH, PAUSE_SCANS, STALE_READS)) {
      assertThat(effectOf(each, ServiceLevel.NORMAL).perSecond()).isZero();
    }
  }

  @Test
  void refusedRequestsFreeNothing() {
    assertThat(effectOf(SHED_NORMAL, ServiceLevel.READ_ONLY).perSecond()).isZero();
    assertThat(effectOf(READ_ONLY, ServiceLevel.READ_ONLY).perSecond()).isZero();
  }

  @Test
  void writesAreQueuedOnlyWhileTheyAreRefused() {
    assertThat(effectOf(DegradeSwitch.QUEUE_WRITES, ServiceLevel.NORMAL).perSecond()).isZero();
    assertThat(effectOf(DegradeSwitch.QUEUE_WRITES, ServiceLevel.READ_ONLY).perSecond())
        .isPositive();
  }
}
