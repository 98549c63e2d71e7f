package io.lifeboat.console.application.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClassTreatment;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SwitchForecastTest {
  private static Facts at(ServiceLevel level) {
    return Facts.healthy(3)
        .add(new Fact.TreatmentsChanged(Degradations.table(level), Degradations.health(true, 5)));
  }

  @Test
  void predictsReadOnlyRejectsOnlyWrites() {
    Map<RequestClass, Treatment> changes =
        SwitchForecast.afterToggle(
            DegradeSwitch.READ_ONLY, at(ServiceLevel.NORMAL).state().degradation());
    assertThat(changes.keySet()).hasSize(3).allMatch(request -> request.kind().isWrite());
    assertThat(changes.values()).containsOnly(Treatment.READ_ONLY);
  }

  @Test
  void predictsNoQueueingEffectWhileWritesAreAccepted() {
    assertThat(
            SwitchForecast.afterToggle(
                DegradeSwitch.QUEUE_WRITES, at(ServiceLevel.NORMAL).state().degradation()))
        .isEmpty();
  }

  @Test
  void neverPredictsWritesWithoutQuorum() {
    List<ClassTreatment> table =
        Degradations.table(ServiceLevel.READ_ONLY).stream()
            .map(
                each ->
                    new ClassTreatment(
                        each.kind(), each.priority(), each.treatment(), TreatmentCause.NO_QUORUM))
            .toList();
    Facts facts =
        Facts.healthy(3)
            .add(Degradations.turned(DegradeSwitch.READ_ONLY, SwitchPosition.FORCED_ON))
            .add(new Fact.TreatmentsChanged(table, Degradations.health(false, 5)));
    assertThat(SwitchForecast.afterToggle(DegradeSwitch.READ_ONLY, facts.state().degradation()))
        .isEmpty();
  }
}
