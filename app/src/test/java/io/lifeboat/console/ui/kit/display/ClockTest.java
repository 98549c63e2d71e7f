package io.lifeboat.console.ui.kit.display;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.i18n.I18n;
import org.junit.jupiter.api.Test;

class ClockTest {

  @Test
  void measuresFromLastFaultInjectionNotLaterPhases() {
    Facts facts = Facts.healthy(3).fault("f1", FaultKind.KILL, 2, FaultPhase.INJECTING, null);
    long injected = facts.state().nowMicros();
    ConsoleState later =
        facts
            .pause(400)
            .fault("f1", FaultKind.KILL, 2, FaultPhase.RUNNING, null)
            .pause(400)
            .fault("f1", FaultKind.KILL, 2, FaultPhase.VERIFIED, null)
            .pause(400)
            .fault("f1", FaultKind.KILL, 2, FaultPhase.COMPLETED, null)
            .state();

    assertThat(Clock.lastFaultMicros(later)).isEqualTo(injected);
    assertThat(Clock.lastFaultMicros(Facts.healthy(3).state())).isNull();
  }

  @Test
  void countsFromTheOriginOrElseFromTheStartOfTheRun() {
    I18n i18n = new I18n(Language.ENGLISH);

    assertThat(Clock.format(64_080_000, 60_000_000L, i18n)).isEqualTo("+4.08 s");
    assertThat(Clock.format(64_080_000, null, i18n)).isEqualTo("0:01:04.080");
  }
}
