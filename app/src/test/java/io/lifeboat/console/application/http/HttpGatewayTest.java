package io.lifeboat.console.application.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientAnswer.Cause;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.http.Programs.Reply;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.timeline.LeadershipSpan;
import io.lifeboat.console.application.state.timeline.TimelineReducer;
import io.lifeboat.console.application.state.timeline.TimelineState;
import io.lifeboat.console.cli.CommandRun;
import io.lifeboat.console.wording.PastedLines;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBucket;
import io.prometheus.metrics.model.snapshots.Labels;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real curl and the real server, in front of a port with scripted answers. */
class HttpGatewayTest {
  private final HttpGateway http = new HttpGateway();
  private final List<ClientRequest> sent = new CopyOnWriteArrayList<>();
  private volatile ClientAnswer answer = new ClientAnswer.Served("<html>价", 7, NodeId.of(2), false);

  @BeforeEach
  void open() {
    follow(ToleranceLevel.MEDIUM);
    assertThat(http.open(0)).isEmpty();
  }

  @AfterEach
  void close() {
    http.close();
  }

  private void follow(ToleranceLevel level) {
    http.follow(
        request -> {
          sent.add(request);
          return CompletableFuture.completedStage(answer);
        },
        () -> ConsoleState.BLANK,
        level,
        () -> false);
  }

  private Reply curl(String pathAndOptions) throws Exception {
    return Programs.curl("curl " + http.url().orElseThrow() + pathAndOptions);
  }

  private int port() {
    return URI.create(http.url().orElseThrow()).getPort();
  }

  @Test
  void passesKeyValueAndPriority() throws Exception {
    assertThat(curl("/kv/a/%E4%BB%B7+?priority=batch -X PUT -d '格 1'").status()).isEqualTo(204);
    assertThat(curl("/kv/a?priority=critical -X DELETE").status()).isEqualTo(204);
    assertThat(curl("/kv/a -I").status()).isEqualTo(200);
    assertThat(sent)
        .containsExactly(
            new ClientRequest.Put("a/价+", "格 1", RequestPriority.BATCH),
            new ClientRequest.Delete("a", RequestPriority.CRITICAL),
            new ClientRequest.Get("a", RequestPriority.NORMAL));
  }

  @ParameterizedTest
  @CsvSource({
    "%EF%BF%BD, \uFFFD",
    "a%2Fb//c, a/b//c",
    "%25%3F+%20., '%?+ .'",
    "%2E%2E, ..",
    "../a, ../a"
  })
  void decodesKey(String encoded, String key) throws Exception {
    assertThat(curl("/kv/" + encoded + " --path-as-is").status()).isEqualTo(200);
    assertThat(sent).containsExactly(new ClientRequest.Get(key, RequestPriority.NORMAL));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET    | If-Match: *                  | Get         | 200 | 404
          GET    | If-Match: "a", W/"b,*"       | Get         | 412 | 404
          GET    | If-None-Match: *             | Get         | 304 | 404
          GET    | If-None-Match: "a"           | Get         | 200 | 404
          GET    | Range: bytes=0-1             | Get         | 200 | 404
          DELETE | If-Match: *                  | Delete      | 204 | 404
          DELETE | If-Match: "a"                | Get         | 412 | 404
          DELETE | If-None-Match: *             | Get         | 412 | 404
          DELETE | If-None-Match: "a"           | Delete      | 204 | 404
          PUT    | If-None-Match: *             | PutIfAbsent | 204 |
          PUT    | If-None-Match: "*"           | Put         | 204 |
          PUT    | Content-Encoding: identity   | Put         | 204 |
          PUT    | Content-Type: a/b;charset=l1 | Put         | 204 |
          PUT    | If-Unmodified-Since: Sun, 06 Nov 1994 08:49:37 GMT | Put | 204 |
          """)
  void evaluatesHeader(
      String method, String header, String request, int withValue, Integer withoutValue)
      throws Exception {
    String line = "/kv/a -d 1 -X " + method + " -H '" + header + "'";

    assertThat(curl(line).status()).isEqualTo(withValue);
    assertThat(sent).extracting(each -> each.getClass().getSimpleName()).containsExactly(request);
    if (withoutValue != null) {
      answer = new ClientAnswer.Served(null, 0, NodeId.of(1), false);
      assertThat(curl(line).status()).isEqualTo(withoutValue);
    }
  }

  @Test
  void passesReportsToLedger() throws Exception {
    assertThat(curl("'/ledger?worker=a&token=7' -X POST").status()).isEqualTo(204);
    answer =
        new ClientAnswer.Refused(
            ClientAnswer.Cause.OLDER_TOKEN, Explanation.TOKEN_IS_OLDER.of(6, 7));
    assertThat(curl("'/ledger?token=6&worker=b' -X POST").status()).isEqualTo(409);
    assertThat(curl("'/ledger?worker=a' -X POST").status()).isEqualTo(400);
    assertThat(curl("'/ledger?worker=a&token=7'").status()).isEqualTo(405);

    assertThat(sent)
        .containsExactly(new ClientRequest.Work("a", 7), new ClientRequest.Work("b", 6));
  }

  @Test
  void headEvaluatesConditions() throws Exception {
    assertThat(curl("/kv/a -I -H 'If-None-Match: *'").status()).isEqualTo(304);
    assertThat(curl("/kv/a -I -H 'If-Match: \"a\"'").status()).isEqualTo(412);
  }

  @Test
  void servesValueAsPlainTextWithItsSource() throws Exception {
    Reply reply =
        curl("/kv/a.html -H 'Accept: text/html' -H 'Sec-Fetch-Site: none' -H 'Host: localhost:1'");
    assertThat(reply.body()).isEqualTo("<html>价");
    assertThat(reply.head())
        .contains("content-type: text/plain", "nosniff", "lifeboat-node: n2", "lifeboat-index: 7")
        .doesNotContain("stale", "access-control");
    answer = new ClientAnswer.Served(null, 0, NodeId.of(3), true);
    Reply missing = curl("/kv/a");
    assertThat(missing.status()).isEqualTo(404);
    assertThat(missing.head()).contains("lifeboat-stale: true");
  }

  @ParameterizedTest
  @CsvSource({
    "UNAVAILABLE, 503",
    "TOO_LARGE, 413",
    "FORBIDDEN, 403",
    "KEY_HAS_VALUE, 412",
    ", 504"
  })
  void failureHasStatusAndReason(Cause cause, int status) throws Exception {
    Phrase reason = Explanation.CLUSTER_NOT_RUNNING.of();
    answer =
        cause == null ? new ClientAnswer.NotKnown(reason) : new ClientAnswer.Refused(cause, reason);
    Reply reply = curl("/kv/a -X PUT -d 1");
    assertThat(reply.status()).isEqualTo(status);
    assertThat(reply.body()).contains(reason.toString());
    assertThat(reply.head().contains("retry-after: 1")).isEqualTo(status == 503);
  }

  @ParameterizedTest
  @CsvSource({
    "403, /kv/a -H Host:localhost.example",
    "403, /metrics -H Host:page.example",
    "403, /metrics -H Host:host.docker.internal.example",
    "403, /metrics -H Host:page.internal",
    "403, /kv/a -H Host:",
    "403, /kv/a -H Host:host.docker.internal -H Origin:null",
    "403, /kv/a -X PUT -H Origin:null",
    "403, /health -H Origin:http://localhost",
    "403, /kv/a -H Sec-Fetch-Site:cross-site",
    "400, /kv/",
    "400, /kv/%FF",
    "400, /kv/%zz",
    "400, /kv/a?priority=urgent",
    "400, /kv/%ED%A0%BD",
    "400, /kv/a --request-target /kv/a#b",
    "400, /kv/a -X PUT -d 1 -H If-None-Match:any",
    "400, /kv/a -X DELETE -H If-Match:7",
    "400, /kv/a -X PUT -d 1 -H Content-Range:bytes\\ 0-0/2",
    "412, /kv/a -X PUT -d 1 -H If-Match:\\\"a\\\"",
    "412, /kv/a -X PUT -d 1 -H If-Match:\\* -H If-None-Match:\\*",
    "501, /kv/a -X PUT -d 1 -H If-Match:\\*",
    "415, /kv/a -X PUT -d 1 -H Content-Encoding:gzip",
    "415, /kv/a -X PUT -d 12 -H Content-Type:text/plain\\;charset=utf-16",
    "415, /kv/a -X PUT -d é -H Content-Type:text/plain\\;charset=iso-8859-1",
    "415, /kv/a -X PUT -d 1 -H Content-Type:text/plain\\;charset=",
    "415, /kv/a -X PUT -F a=1",
    "405, /kv/a -d 1",
    "405, /health -X PUT",
    "404, /do/kill",
    "503, /health"
  })
  void refusesWithoutAskingCluster(int status, String request) throws Exception {
    assertThat(curl(request).status()).isEqualTo(status);
    assertThat(sent).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"host.docker.internal:7379", "HOST.containers.internal", "host.lima.internal:1"})
  void acceptsNamesOfThisMachineInContainers(String host) throws Exception {
    assertThat(curl("/metrics -H Host:" + host).status()).isEqualTo(200);
  }

  @Test
  void refusesOversizedBinaryAndTruncatedValues(@TempDir Path folder) throws Exception {
    Path file = Files.write(folder.resolve("value"), new byte[8 << 20]);
    assertThat(curl("/kv/a -T '" + file + "'").status()).isEqualTo(413);
    assertThat(curl("/kv/a -T - < '" + file + "'").status()).isEqualTo(413);
    Files.write(file, new byte[] {-1});
    assertThat(curl("/kv/a -T '" + file + "'").status()).isEqualTo(400);
    try (Socket client = new Socket(HttpGateway.HOST, port())) {
      client.getOutputStream().write(ServeProcessTest.HALF_A_BODY.getBytes(UTF_8));
      client.shutdownOutput();
      assertThat(client.getInputStream().readAllBytes()).isEmpty();
    }
    assertThat(sent).isEmpty();
  }

  @Test
  void highNeedsTokenBeforeFirstFact() throws Exception {
    follow(ToleranceLevel.HIGH);
    for (String request :
        List.of("/kv/a", "/health", "/metrics", "/kv/a " + new HttpGateway().tokenOption())) {
      assertThat(curl(request).status()).as(request).isEqualTo(401);
    }
    assertThat(sent).isEmpty();
    assertThat(Programs.curl(http.curlLine().orElseThrow()).status()).isEqualTo(204);
    assertThat(PastedLines.mistakesIn(http.curlLine().stream().toList())).isEmpty();
  }

  @Test
  void portInUseIsUserError() {
    String port = String.valueOf(port());
    for (CommandRun run :
        List.of(CommandRun.of("--http", port), CommandRun.of("serve", "--http", port))) {
      assertThat(run.code()).isEqualTo(2);
      assertThat(run.output()).hasLineCount(1).contains("Port " + port + " cannot be opened");
    }
  }

  @Test
  void histogramIncludesUpperBounds() {
    var histogram =
        Metrics.histogram(Labels.EMPTY, new Latencies(Map.of(25L, 2L, 26L, 1L, 11_000L, 1L)));
    assertThat(histogram.getSum()).isEqualTo(11.076);
    assertThat(
            histogram.getClassicBuckets().stream()
                .filter(each -> each.getCount() > 0)
                .map(ClassicHistogramBucket::getUpperBound))
        .containsExactly(0.025, 0.05, Double.POSITIVE_INFINITY);
  }

  @Test
  void leaderChangesOutliveTimeline() {
    LeaderChangeCounter counter = new LeaderChangeCounter();
    TimelineState timeline = TimelineState.NONE;
    long at = 0;
    for (int term = 1; term <= TimelineState.INTERVALS; term++) {
      for (boolean ready : List.of(false, true)) {
        at++;
        timeline =
            TimelineReducer.updateLanes(
                timeline, List.of(), new LeadershipSpan(NodeId.of(1), term, ready), at, at);
      }
      if (term % 1_000 == 1) {
        assertThat(counter.count(timeline)).isEqualTo(term - 1);
      }
    }
  }
}
