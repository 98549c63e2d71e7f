package io.lifeboat.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SimulatedEnvironmentTest {
  private final Environment environment = Environment.simulated(1);
  private final List<String> ran = new ArrayList<>();

  @AfterEach
  void close() {
    environment.close();
  }

  @Test
  void timePassesOnlyWhileCallerWaits() throws InterruptedException {
    Instant start = environment.instant();
    environment.newExecutor("test").schedule(() -> ran.add("a day later"), 1, TimeUnit.DAYS);
    assertThat(environment.instant()).isEqualTo(start);

    environment.sleep(Duration.ofHours(23));
    assertThat(ran).isEmpty();

    environment.sleep(Duration.ofHours(2));
    assertThat(ran).containsExactly("a day later");
    assertThat(environment.instant()).isEqualTo(start.plus(Duration.ofHours(25)));
  }

  @Test
  void waitingTaskHoldsUpOnlyItsOwnExecutor() throws InterruptedException {
    SerialExecutor slow = environment.newExecutor("slow");
    slow.execute(() -> environment.spend(Duration.ofSeconds(3)));
    slow.schedule(() -> note("held up"), 1, TimeUnit.SECONDS);
    environment.newExecutor("other").schedule(() -> note("other"), 2, TimeUnit.SECONDS);

    environment.sleep(Duration.ofSeconds(4));

    assertThat(ran).containsExactly("other at 2", "held up at 3");
  }

  private void note(String what) {
    ran.add(what + " at " + TimeUnit.NANOSECONDS.toSeconds(environment.nanoTime()));
  }

  @Test
  void seedDecidesOrderOfSimultaneousTasks() throws InterruptedException {
    Set<String> orders = new HashSet<>();
    for (long seed = 0; seed < 50; seed++) {
      String order = orderOf(seed, "abc");
      assertThat(orderOf(seed, "abc")).isEqualTo(order);
      assertThat(orderOf(seed, "xabc").replace("x", "")).as("with an observer").isEqualTo(order);
      orders.add(order);
    }
    assertThat(orders).hasSize(6);
  }

  private static String orderOf(long seed, String executors) throws InterruptedException {
    StringBuilder order = new StringBuilder();
    try (Environment seeded = Environment.simulated(seed)) {
      executors
          .chars()
          .mapToObj(Character::toString)
          .forEach(name -> seeded.newExecutor(name).execute(() -> order.append(name)));
      seeded.sleep(Duration.ofSeconds(1));
    }
    return order.toString();
  }

  @Test
  void keysFollowFromSeedOnlyInSimulation() {
    try (Environment same = Environment.simulated(1);
        Environment real = Environment.real()) {
      assertThat(same.newKeySource().nextLong()).isEqualTo(environment.newKeySource().nextLong());
      assertThat(real.newKeySource().nextLong()).isNotEqualTo(real.newKeySource().nextLong());
    }
  }

  @Test
  void connectionDeliversBytesInOrderAndThenItsEnd() throws Exception {
    Port server = environment.listen("127.0.0.1", 0);
    server.start(new Reader());
    Port client = environment.listen("127.0.0.1", 0);

    try (Socket socket = client.connect("127.0.0.1", server.number())) {
      for (String part : List.of("one", "two", "three")) {
        socket.write(StandardCharsets.US_ASCII.encode(part));
      }
    }
    assertThat(ran).isEmpty();
    environment.sleep(Duration.ofMillis(10));

    assertThat(String.join("", ran)).isEqualTo("onetwothree.");
    server.close();
    assertThatThrownBy(() -> client.connect("127.0.0.1", server.number()))
        .isInstanceOf(ConnectException.class);
  }

  /** Reads two bytes at a time, so that it relies on being told again. */
  private final class Reader implements Port.Listener {
    @Override
    public void onAccepted(Socket socket) throws IOException {
      socket.watch(Socket.Interest.READ, _ -> read(socket));
    }

    private void read(Socket socket) {
      ByteBuffer bytes = ByteBuffer.allocate(2);
      try {
        if (socket.read(bytes) < 0) {
          socket.close();
          ran.add(".");
        }
        ran.add(StandardCharsets.US_ASCII.decode(bytes.flip()).toString());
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
  void workRunsInPauseThatBeganJustAfterATimerWasDue() throws Exception {

    SerialExecutor executor = environment.newExecutor("work");
    executor.schedule(() -> {}, 1, TimeUnit.MILLISECONDS);
    environment.sleep(Duration.ofMillis(1));
    environment.control().orElseThrow().setPaused(true);

    CompletableFuture<Void> work = CompletableFuture.runAsync(() -> {}, executor);

    assertThat(environment.await(work, Duration.ofSeconds(1))).isTrue();
  }
}
