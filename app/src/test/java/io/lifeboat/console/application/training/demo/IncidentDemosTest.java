package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The demonstration of each incident, at its own pace. */
@Tag("slow")
@Timeout(300)
class IncidentDemosTest {
  static final List<String> NAMES = BuiltInIncidents.NAMES;

  private static final long SEED = 7;
  private static final Duration LIMIT = Duration.ofMinutes(6);

  @ParameterizedTest(name = "{0}, seed " + SEED)
  @FieldSource("NAMES")
  void demonstrationEndsWithClientsServed(String name) {
    Demo demo = BuiltInIncidents.load(name).demo().withAuto(true);
    try (PlayedDemo played = PlayedDemo.on(demo, SEED)) {
      played.play(LIMIT, run -> false);
      assertThat(played.parts()).hasSameSizeAs(demo.parts()).noneMatch(PlayedDemo.Played::missed);
      assertThat(played.given()).anyMatch(played::hasInjected);
      assertThat(played.parts().stream().mapToLong(PlayedDemo.Played::tookMs).sum())
          .as("milliseconds")
          .isBetween(105_000L, 180_000L);
      played.await(
          "clients are served",
          Duration.ofMinutes(1),
          state -> state.service().leaderReady() && state.service().status() != ServiceStatus.DOWN);
    }
  }
}
