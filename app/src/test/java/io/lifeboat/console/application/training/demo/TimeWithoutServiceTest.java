package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.console.application.state.Facts;
import org.junit.jupiter.api.Test;

class TimeWithoutServiceTest {
  private static final long SECOND = 1_000_000;

  /** Its start took five seconds, which never count. */
  private final Facts facts =
      Facts.healthy(5)
          .add(new Fact.ServiceUnavailable(0))
          .pause(5_000)
          .add(new Fact.ServiceAvailable(5_000))
          .pause(1_000)
          .levels(1, 1, 1, 5);

  private Facts fail() {
    return facts.add(new Fact.ServiceUnavailable(facts.state().nowMicros()));
  }

  private void assertTime(long lastSeconds, boolean isOngoing) {
    TimeWithoutService time = TimeWithoutService.of(facts.state());
    assertThat(time.lastMicros() / SECOND).isEqualTo(lastSeconds);
    assertThat(time.isOngoing()).isEqualTo(isOngoing);
  }

  @Test
  void outageOutlastsElection() {
    assertTime(0, false);
    fail().pause(1_100).ready(4, 2).pause(20_000).levels(4, 2, 4, 6);
    assertTime(21, true);
    facts.pause(22_000).add(new Fact.ServiceAvailable(43_100)).pause(3_000).levels(4, 2, 4, 7);
    assertTime(43, false);
    fail().pause(2_000).add(new Fact.ServiceAvailable(2_000));
    assertTime(2, false);
  }

  @Test
  void momentOfServiceDoesNotEndOutage() {
    fail().pause(13_000).add(new Fact.ServiceAvailable(13_000)).pause(300).levels(1, 1, 1, 6);
    fail().pause(2_000).add(new Fact.ServiceAvailable(2_000));
    assertTime(15, false);
  }

  @Test
  void sleepNeitherCountsNorEndsOutage() {
    fail().pause(2_000).add(new Fact.MachinePaused(60_000)).pause(61_000).levels(1, 1, 1, 6);
    assertTime(3, true);
  }

  @Test
  void refusingEverythingIsNoService() {
    facts.pause(2_000).add(new Fact.ClientOperations(2_000, 0, 0, 80, 0, 0, 0, 0, 0, 0));
    assertTime(2, true);
  }

  @Test
  void lostLeaderHidesEarlierOutage() {
    fail().pause(2_000).add(new Fact.ServiceAvailable(2_000));
    assertThat(DemoMetrics.of(facts.state()).unservedMicros()).isNotNull();
    assertThat(DemoMetrics.of(facts.killed(1).state()).unservedMicros()).isNull();
  }
}
