package io.lifeboat.console.application.state.headline;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.TreatmentCause;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrafficHeadlineTest {
  /** A second in which the writes of each priority ended as given: served, refused, timed out. */
  private static String sentenceAfter(int[] critical, int[] batch, Fact... earlier) {
    Fact.GatewayFigures second =
        new Fact.GatewayFigures(
            1_000,
            List.of(
                writes(RequestPriority.CRITICAL, critical), writes(RequestPriority.BATCH, batch)),
            List.of(),
            Degradations.breaker(BreakerState.CLOSED),
            0,
            32,
            0,
            10,
            null,
            null,
            null);
    Facts facts = Facts.healthy(3);
    List.of(earlier).forEach(facts::add);
    ConsoleState state =
        facts
            .pause(20_000)
            .add(Degradations.level(ServiceLevel.REDUCED, TreatmentCause.POLICY))
            .add(second)
            .state();
    return Messages.strict(Language.ENGLISH).format(Headline.of(state).sentence());
  }

  private static ClassFigures writes(RequestPriority priority, int[] ended) {
    return new ClassFigures(
        RequestKind.WRITE,
        priority,
        ended[0],
        0,
        0,
        ended[1],
        ended[2],
        0,
        ended[0] + ended[1] + ended[2]);
  }

  @Test
  void saysWhatIsRefusedAndWhatWorks() {
    assertThat(sentenceAfter(new int[] {90, 0, 0}, new int[] {30, 300, 0}))
        .isEqualTo(
            "Refused: most batch requests. All critical requests are answered. Service level:"
                + " Reduced.");
    assertThat(sentenceAfter(new int[] {90, 0, 0}, new int[] {0, 300, 0}))
        .startsWith("Refused: all batch requests.");
  }

  @Test
  void oneLostCriticalRequestEndsPromise() {
    assertThat(sentenceAfter(new int[] {89, 0, 1}, new int[] {30, 300, 0}))
        .isEqualTo("Refused: most batch requests. Service level: Reduced.");
  }

  @Test
  void givesEachPriorityItsOwnAmount() {
    assertThat(sentenceAfter(new int[] {60, 30, 0}, new int[] {0, 300, 0}))
        .isEqualTo("Refused: all batch and some critical requests. Service level: Reduced.");
  }

  @Test
  void namesTimeouts() {
    assertThat(sentenceAfter(new int[] {45, 0, 45}, new int[] {150, 0, 150}))
        .isEqualTo("Timed out: some batch and some critical requests. Service level: Reduced.");
  }

  @Test
  void claimsNoRefusalThatPolicyOnlyIntends() {
    assertThat(sentenceAfter(new int[] {90, 0, 0}, new int[] {300, 0, 0}))
        .isEqualTo("Clients are served. Service level: Reduced.");
  }

  @Test
  void namesSwitchThatAffectsNoCurrentRequest() {
    Fact paused = Degradations.turned(DegradeSwitch.PAUSE_SCANS, SwitchPosition.FORCED_ON);

    assertThat(sentenceAfter(new int[] {90, 0, 0}, new int[] {300, 0, 0}, paused))
        .isEqualTo("Clients are served. Switched on: pause searches.");
  }
}
