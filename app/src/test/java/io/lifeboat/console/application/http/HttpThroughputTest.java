package io.lifeboat.console.application.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * 32 HTTP connections against 32 callers of the built-in client, in turns on the same three nodes.
 * Each writes and reads its key as fast as it can. All requests are critical, so that the policy
 * refuses none. Written to {@code target/http-throughput.md}.
 */
@Tag("bench")
class HttpThroughputTest {
  private static final int CONNECTIONS = 32;
  private static final int PAIRS = Integer.getInteger("bench.pairs", 9);
  private static final int WARM_UP_PAIRS = Integer.getInteger("bench.warmUpPairs", 4);
  private static final Duration TURN = Duration.ofSeconds(5);
  private static final String VALUE = "v".repeat(64);

  private interface Client {
    /** Returns the number of requests that were served. */
    long run(String key, long untilNanos) throws IOException;
  }

  @Test
  @Timeout(1_800)
  void httpReachesHalfOfBuiltInThroughput() throws Exception {
    ClusterConfig config =
        ClusterConfig.defaults(90)
            .withSize(3)
            .withTolerance(ToleranceLevel.MEDIUM)
            .withWorkload(WorkloadSettings.DEFAULT.withEnabled(false));
    StringBuilder table = new StringBuilder("| built-in /s | HTTP /s | ratio |\n|---|---|---|\n");
    List<Double> ratios = new ArrayList<>();
    try (ServedCluster served = new ServedCluster(config)) {
      served.start();
      int port = URI.create(served.url()).getPort();
      List<Client> clients =
          List.of(
              (key, until) -> callDirectly(served.cluster, key, until),
              (key, until) -> callOverHttp(port, key, until));
      for (int pair = -WARM_UP_PAIRS; pair < PAIRS; pair++) {
        double[] rates = new double[2];
        int first = Math.floorMod(pair, 2);
        rates[first] = perSecond(clients.get(first));
        rates[1 - first] = perSecond(clients.get(1 - first));
        if (pair >= 0) {
          assertThat(rates[0]).isPositive();
          ratios.add(rates[1] / rates[0]);
          table.append(
              String.format(
                  Locale.ROOT, "| %.0f | %.0f | %.2f |%n", rates[0], rates[1], ratios.getLast()));
        }
      }
    }
    double median = ratios.stream().sorted().toList().get(PAIRS / 2);
    table.append(String.format(Locale.ROOT, "%nMedian ratio: %.2f%n", median));
    Files.writeString(
        Files.createDirectories(Path.of("target")).resolve("http-throughput.md"), table);
    assertThat(median).as("%s", table).isGreaterThanOrEqualTo(0.5);
  }

  private static double perSecond(Client client) throws Exception {
    long start = System.nanoTime();
    List<Callable<Long>> callers =
        IntStream.range(0, CONNECTIONS)
            .<Callable<Long>>mapToObj(i -> () -> client.run("bench" + i, start + TURN.toNanos()))
            .toList();
    long served = 0;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Long> count : threads.invokeAll(callers)) {
        served += count.get();
      }
    }
    return served * 1e9 / (System.nanoTime() - start);
  }

  private static long callDirectly(ClientPort port, String key, long untilNanos) {
    List<ClientRequest> requests =
        List.of(
            new ClientRequest.Put(key, VALUE, RequestPriority.CRITICAL),
            new ClientRequest.Get(key, RequestPriority.CRITICAL));
    long served = 0;
    for (int i = 0; System.nanoTime() - untilNanos < 0; i++) {
      served +=
          port.send(requests.get(i % 2)).toCompletableFuture().join() instanceof ClientAnswer.Served
              ? 1
              : 0;
    }
    return served;
  }

  /** A plain socket, because a full HTTP client would take the processor from the server. */
  private static long callOverHttp(int port, String key, long untilNanos) throws IOException {
    String head = " /kv/" + key + "?priority=critical HTTP/1.1\r\nHost: localhost\r\n";
    List<String> requests =
        List.of(
            "PUT" + head + "Content-Length: " + VALUE.length() + "\r\n\r\n" + VALUE,
            "GET" + head + "\r\n");
    long served = 0;
    try (Socket socket = new Socket(HttpGateway.HOST, port)) {
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
      for (int i = 0; System.nanoTime() - untilNanos < 0; i++) {
        socket.getOutputStream().write(requests.get(i % 2).getBytes(UTF_8));
        served += in.readLine().startsWith("HTTP/1.1 2") ? 1 : 0;
        long length = 0;
        for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
          if (line.startsWith("Content-length: ")) {
            length = Long.parseLong(line.substring(line.indexOf(' ') + 1));
          }
        }
        if (in.skip(length) != length) {
          throw new EOFException();
        }
      }
    }
    return served;
  }
}
