package io.lifeboat.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds in both environments. */
@Timeout(60)
class SerialExecutorTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final List<String> ran = new CopyOnWriteArrayList<>();

  static Stream<Environment> environments() {
    return Stream.of(Environment.real(), Environment.simulated(1));
  }

  @ParameterizedTest
  @MethodSource("environments")
  void runsTasksByDueTimeAndThenInOrder(Environment environment) {
    SerialExecutor executor = environment.newExecutor("test");
    CompletableFuture<Void> done = new CompletableFuture<>();
    executor.execute(() -> {
      executor.execute(() -> ran.add("first"));
      executor.execute(() -> ran.add("second"));
      executor.schedule(() -> ran.add("late"), 20, TimeUnit.MILLISECONDS);
      executor.schedule(() -> ran.add("cancelled"), 20, TimeUnit.MILLISECONDS).cancel(false);
      executor.schedule(() -> done.complete(null), 30, TimeUnit.MILLISECONDS);
    });

    environment.join(done);

    assertThat(ran).containsExactly("first", "second", "late");
    executor.shutdown();
  }

  @ParameterizedTest
  @MethodSource("environments")
  void shutdownRunsDueTasksAndDropsTimers(Environment environment) {
    SerialExecutor executor = environment.newExecutor("test");
    executor.schedule(() -> ran.add("timer"), 1, TimeUnit.HOURS);
    executor.execute(() -> ran.add("due"));

    assertThat(executor.finishWith(() -> ran.add("last"), LIMIT)).isTrue();

    assertThat(ran).containsExactly("due", "last");
    assertThatThrownBy(() -> executor.execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);
  }

  @ParameterizedTest
  @MethodSource("environments")
  void shutdownNowInterruptsWaitingTask(Environment environment) {
    SerialExecutor executor = environment.newExecutor("test");
    CompletableFuture<Void> waiting = new CompletableFuture<>();
    executor.execute(() -> {
      waiting.complete(null);
      environment.awaitQuietly(new CompletableFuture<>(), Environment.FOREVER);
      ran.add("interrupted: " + Thread.currentThread().isInterrupted());
    });
    executor.execute(() -> ran.add("dropped"));
    environment.join(waiting);

    executor.shutdownNow();

    assertThat(executor.awaitEnd(LIMIT)).isTrue();
    assertThat(ran).containsExactly("interrupted: true");
  }

  @ParameterizedTest
  @MethodSource("environments")
  void boundsWaitingTasksAndSharesTriggeredRun(Environment environment) {
    SerialExecutor executor = environment.newExecutor("test");
    CompletableFuture<Void> started = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    executor.execute(() -> {
      started.complete(null);
      environment.join(released);
    });
    environment.join(started);
    Runnable trigger = executor.trigger(() -> ran.add("triggered"));

    trigger.run();
    trigger.run();
    executor.boundedTo(2).execute(() -> ran.add("second"));
    assertThatThrownBy(() -> executor.boundedTo(2).execute(() -> ran.add("third")))
        .isInstanceOf(RejectedExecutionException.class);

    released.complete(null);
    executor.finishWith(trigger, LIMIT);
    assertThat(ran).startsWith("triggered", "second").doesNotContain("third");
  }

  @ParameterizedTest
  @MethodSource("environments")
  void taskKnowsItsEnvironment(Environment environment) {
    CompletableFuture<Environment> inSlowWork =
        CompletableFuture.supplyAsync(Environment::current, environment.slowWork("test"));

    assertThat(environment.join(inSlowWork)).isSameAs(environment);
    assertThat(Environment.current()).isSameAs(Environment.system());
  }

  @ParameterizedTest
  @MethodSource("environments")
  void closingEndsOpenTimeLimits(Environment environment) {
    CompletableFuture<String> before =
        environment.completeOnTimeout(new CompletableFuture<>(), "late", Duration.ofHours(1));

    environment.close();

    assertThat(before).isCompletedWithValue("late");
    assertThat(environment.orTimeout(new CompletableFuture<>(), Duration.ofHours(1)))
        .isCompletedExceptionally();
  }

  @Test
  void periodicTaskLeavesOutMissedRuns() throws InterruptedException {
    try (Environment environment = Environment.simulated(1)) {
      SerialExecutor executor = environment.newExecutor("test");
      executor.execute(() -> environment.spend(Duration.ofMillis(3_500)));
      ScheduledFuture<?> periodic =
          executor.scheduleAtFixedRate(
              () -> ran.add("at " + environment.nanoTime() / 100_000_000), 1, 1, TimeUnit.SECONDS);

      environment.sleep(Duration.ofMillis(5_500));
      periodic.cancel(false);
      environment.sleep(Duration.ofSeconds(2));

      assertThat(ran).containsExactly("at 35", "at 40", "at 50");
    }
  }
}
