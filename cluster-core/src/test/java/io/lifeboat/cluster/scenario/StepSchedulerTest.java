package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepSchedulerTest {
  private static final long MS = 1_000_000;

  private final StepScheduler scheduler = new StepScheduler();
  private final List<String> ran = new ArrayList<>();

  @Test
  void runsDueTasksByTimeAndThenInTheOrderOfScheduling() {
    scheduler.schedule(30 * MS, () -> ran.add("later"));
    scheduler.schedule(20 * MS, () -> ran.add("second"));
    scheduler.schedule(20 * MS, () -> ran.add("third"));
    scheduler.schedule(10 * MS, () -> ran.add("first"));
    runDue(20 * MS);
    assertThat(ran).containsExactly("first", "second", "third");
    assertThat(scheduler.nextNanos()).hasValue(30 * MS);
  }

  @Test
  void waitingStepLetsOthersPassAndRunsOnceWhenReady() {
    scheduler.scheduleWhen(0, waitedMs -> ran.contains("other"), () -> ran.add("waiting"));
    scheduler.schedule(50 * MS, () -> ran.add("other"));
    runDue(59 * MS);
    assertThat(ran).containsExactly("other");
    runDue(1_000 * MS);
    assertThat(ran).containsExactly("other", "waiting");
    assertThat(scheduler.isEmpty()).isTrue();
  }

  @Test
  void waitCountsFromTheTimeOfTheStep() {
    scheduler.scheduleWhen(500 * MS, waitedMs -> waitedMs >= 100, () -> ran.add("step"));
    runDue(599 * MS);
    assertThat(ran).isEmpty();
    runDue(600 * MS);
    assertThat(ran).containsExactly("step");
  }

  @Test
  void orderSurvivesOverflowOfTheClock() {
    scheduler.schedule(Long.MIN_VALUE, () -> ran.add("after"));
    scheduler.schedule(Long.MAX_VALUE, () -> ran.add("before"));
    runDue(Long.MAX_VALUE);
    assertThat(ran).containsExactly("before");
  }

  private void runDue(long nowNanos) {
    while (scheduler.isDue(nowNanos)) {
      scheduler.runNext();
    }
  }
}
