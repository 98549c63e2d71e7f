package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.training.incident.BuiltInIncidents;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The demonstration of each incident, at its own pace. They mostly wait, so they run at once. */
@Tag("slow")
class IncidentDemosPlayedTest {
  private static final long SEED = 7;
  private static final int AT_ONCE = 5;
  private static final Duration LIMIT = Duration.ofMinutes(6);

  @Test
  @Timeout(1_800)
  void everyDemonstrationEndsWithClientsServed() throws Exception {
    Map<String, Future<?>> plays = new TreeMap<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE)) {
      BuiltInIncidents.all()
          .forEach(incident ->
              plays.put(incident.id(), pool.submit(() -> play(incident.demo().withAuto(true)))));
    }
    SoftAssertions softly = new SoftAssertions();
    plays.forEach((name, play) ->
        softly.assertThatCode(play::get).as(name + ", seed " + SEED).doesNotThrowAnyException());
    softly.assertAll();
  }

  private static Demo play(Demo demo) throws Exception {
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
    return demo;
  }
}
