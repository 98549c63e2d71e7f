package io.lifeboat.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RealEnvironmentTest {
  private static final Duration GLANCE = Duration.ofMillis(200);

  private final Environment environment = Environment.pausable();
  private final ClockControl clock = environment.control().orElseThrow();
  private final SerialExecutor executor = environment.newExecutor("test");

  @AfterEach
  void close() {
    clock.setPaused(false);
    executor.shutdownNow();
    environment.close();
  }

  @Test
  void pauseStopsClockAndTimersButNotDueTasks() throws Exception {
    clock.setPaused(true);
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

    clock.setPaused(false);

    timer.get();
    limited.get();
    slept.get();
    assertThat(environment.nanoTime()).isLessThanOrEqualTo(System.nanoTime() - GLANCE.toNanos());
  }

  @Test
  void advanceStopsAtNextTimer() throws Exception {
    clock.setPaused(true);
    long start = environment.nanoTime();
    Future<?> first = executor.schedule(() -> {}, 300, TimeUnit.MILLISECONDS);
    Future<?> second = executor.schedule(() -> {}, 301, TimeUnit.MILLISECONDS);
    clock.awaitRest();

    clock.advance(Duration.ofSeconds(1));
    clock.awaitRest();

    assertThat(environment.nanoTime() - start).isEqualTo(300_000_000);
    assertThat(first).isDone();
    assertThat(second).isNotDone();
  }

  @Test
  void restWaitsForConnectionsAndTheirBytes() throws Exception {
    AtomicInteger received = new AtomicInteger();
    Port port = environment.listen("127.0.0.1", 0);
    clock.setPaused(true);
    port.start(new CountingListener(received));

    try (Socket socket = port.connect("127.0.0.1", port.number())) {
      await().until(socket::finishConnect);
      for (int sent = 1; sent <= 200; sent++) {
        socket.write(ByteBuffer.allocate(1));
        clock.awaitRest();
        assertThat(received).hasValue(sent);
      }
    } finally {
      port.close();
    }
  }

  private record CountingListener(AtomicInteger received) implements Port.Listener {
    @Override
    public void onAccepted(Socket socket) throws IOException {
      socket.finishConnect();
      socket.watch(Socket.Interest.READ, _ -> read(socket));
    }

    private void read(Socket socket) {
      try {
        int count = socket.read(ByteBuffer.allocate(16));
        if (count < 0) {
          socket.close();
        } else {
          received.addAndGet(count);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public long afterEvents() {
      return 1_000;
    }

    @Override
    public void onClosed() {}
  }

  @Test
  void slowClockTakesLongerOnMachine() throws Exception {
    clock.setSpeed(5);
    long start = System.nanoTime();

    executor.schedule(() -> {}, 10, TimeUnit.MILLISECONDS).get();

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(GLANCE);
  }

  @Test
  void clockWaitsForThreadThatIsDueButDoesNotRun() throws Exception {
    AtomicLong due = new AtomicLong(Waiter.NEVER);
    PausableClock waiting = new PausableClock(due::get, true);
    PausableClock machine = new PausableClock(due::get, false);
    due.set(waiting.nanoTime());

    Environment.system().sleep(GLANCE);

    assertThat(waiting.nanoTime() - due.get()).isLessThan(GLANCE.toNanos() / 4);
    assertThat(machine.nanoTime() - due.get()).isGreaterThanOrEqualTo(GLANCE.toNanos());
    assertThat(waiting.waitedNanos()).isGreaterThan(GLANCE.toNanos() / 2);

    long stood = waiting.nanoTime();
    due.set(Waiter.NEVER);
    Environment.system().sleep(GLANCE);
    assertThat(waiting.nanoTime() - stood).isGreaterThanOrEqualTo(GLANCE.toNanos());
  }
}
