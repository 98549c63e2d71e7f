package io.lifeboat.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RealEnvironmentTest {
  private static final Duration GLANCE = Duration.ofMillis(200);

  private final RealEnvironment environment = Environment.real();
  private final SerialExecutor executor = environment.newExecutor("test");

  @AfterEach
  void close() {
    environment.setPaused(false);
    executor.shutdownNow();
    environment.close();
  }

  @Test
  void pauseStopsClockAndTimersButNotDueTasks() throws Exception {
    environment.setPaused(true);
    long nanos = environment.nanoTime();
    Instant instant = environment.instant();
    Future<?> timer = executor.schedule(() -> {}, 1, TimeUnit.MILLISECONDS);
    CompletableFuture<Void> limited =
        environment.completeOnTimeout(new CompletableFuture<>(), null, Duration.ofMillis(1));
    CompletableFuture<Void> slept =
        CompletableFuture.runAsync(
            () -> environment.awaitQuietly(new CompletableFuture<>(), Duration.ofMillis(1)),
            environment.slowWork("sleeper"));

    executor.submit(() -> {}).get();
    Environment.system().sleep(GLANCE);

    assertThat(List.of(timer, limited, slept)).noneMatch(Future::isDone);
    assertThat(environment.nanoTime()).isEqualTo(nanos);
    assertThat(environment.instant()).isEqualTo(instant);

    environment.setPaused(false);

    timer.get();
    limited.get();
    slept.get();
    assertThat(environment.nanoTime()).isLessThanOrEqualTo(System.nanoTime() - GLANCE.toNanos());
  }

  @Test
  void pauseHoldsDeliveries() throws Exception {
    CompletableFuture<Socket> accepted = new CompletableFuture<>();
    Port port = environment.listen("127.0.0.1", 0);
    environment.setPaused(true);
    port.start(
        new Port.Listener() {
          @Override
          public void onAccepted(Socket socket) {
            accepted.complete(socket);
          }

          @Override
          public long afterEvents() {
            return 1_000;
          }

          @Override
          public void onClosed() {}
        });

    try (Socket _ = port.connect("127.0.0.1", port.number())) {
      assertThat(Environment.system().await(accepted, GLANCE)).isFalse();
      await().until(environment::isIdle);

      environment.setPaused(false);

      accepted.get().close();
    } finally {
      port.close();
    }
  }

  @Test
  void isIdleOnlyWhileEveryThreadWaitsThroughIt() {
    CompletableFuture<Void> computed = new CompletableFuture<>();
    executor.schedule(() -> {}, 1, TimeUnit.HOURS);
    await().until(environment::isIdle);

    executor.execute(() -> {
      computed.join();
      environment.awaitQuietly(new CompletableFuture<>(), Environment.FOREVER);
    });
    assertThat(environment.isIdle()).isFalse();

    computed.complete(null);
    await().until(environment::isIdle);
  }
}
