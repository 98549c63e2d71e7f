package io.lifeboat.console.application.http;

import static io.lifeboat.console.application.http.ServedCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.degradation.control.ReplicatedSettings;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.http.Programs.Reply;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real curl, promtool and Prometheus on a real cluster. */
@Tag("integration")
class HttpClusterTest {
  private final ServedCluster served =
      new ServedCluster(
          ClusterConfig.defaults(90).withSize(3).withTolerance(ToleranceLevel.MEDIUM));

  /** The status of each write. Its key and its value are its position in this list. */
  private final List<Integer> writes = new ArrayList<>();

  @BeforeEach
  void start() {
    Programs.assumeInstalled("curl");
    served.start();
  }

  @AfterEach
  void close() {
    served.close();
  }

  private Reply curl(String pathAndOptions) throws Exception {
    return Programs.curl("curl " + served.url() + pathAndOptions);
  }

  private void writeUntil(String what, Predicate<Reply> done) {
    await(
        what,
        () -> {
          Reply reply = curl("/kv/w" + writes.size() + " -X PUT -d " + writes.size());
          writes.add(reply.status());
          return done.test(reply);
        });
  }

  private NodeId killLeader() {
    NodeId leader =
        Awaitility.await()
            .atMost(Duration.ofMinutes(2))
            .until(() -> served.state().service().leader(), Objects::nonNull);
    served.cluster.submit(new NemesisCommand.KillNode(leader, 0));
    return leader;
  }

  private void setReadOnly(SwitchPosition position) {
    served.cluster.submit(
        new SwitchCommand.ForceSwitch(
            DegradeSwitch.READ_ONLY, position, "test", "test", null, false));
  }

  private List<Integer> contradictedWrites() {
    List<Integer> wrong = new ArrayList<>();
    for (int i = 0; i < writes.size(); i++) {
      String path = "/kv/w" + i;
      Reply read =
          Awaitility.await(path)
              .pollDelay(Duration.ZERO)
              .atMost(Duration.ofMinutes(2))
              .until(
                  () -> curl(path),
                  reply ->
                      reply.head().contains("lifeboat-node")
                          && !reply.head().contains("lifeboat-stale"));
      if ((writes.get(i) == 204 && !read.body().equals(String.valueOf(i)))
          || (writes.get(i) == 503 && read.status() != 404)) {
        wrong.add(i);
      }
    }
    return wrong;
  }

  @Test
  void statusOfEachWriteHoldsThroughFailoverReadOnlyAndLostQuorum() throws Exception {
    writeUntil("ten writes", _ -> Collections.frequency(writes, 204) == 10);
    NodeId first = killLeader();
    writeUntil(
        "another leader",
        reply -> reply.status() == 204 && !reply.head().contains("node: " + first));
    setReadOnly(SwitchPosition.FORCED_ON);
    writeUntil(
        "read-only",
        reply ->
            reply.status() == 503 && served.state().degradation().isOn(DegradeSwitch.READ_ONLY));
    assertThat(curl("/metrics").body()).contains("degrade_switch_on{switch=\"read-only\"} 1");
    setReadOnly(SwitchPosition.AUTO);
    writeUntil("writes again", reply -> reply.status() == 204);
    NodeId second = killLeader();
    writeUntil(
        "no quorum", reply -> reply.status() == 503 && served.state().service().margin() < 0);
    assertThat(curl("/health").status()).isEqualTo(503);
    served.cluster.submit(new OperatorCommand.StartNode(first));
    served.cluster.submit(new OperatorCommand.StartNode(second));
    writeUntil("a quorum", reply -> reply.status() == 204);
    await("health", () -> curl("/health").status() == 200);

    assertThat(writes).isSubsetOf(204, 503, 504);
    assertThat(contradictedWrites()).isEmpty();

    // Planted faults: an acknowledged write is lost, and a refused one takes effect.
    int lost = writes.indexOf(204);
    int refused = writes.indexOf(503);
    await("the loss", () -> curl("/kv/w" + lost + " -X DELETE").status() == 404);
    await("the effect", () -> curl("/kv/w" + refused + " -X PUT -d x").status() == 204);
    assertThat(contradictedWrites()).containsExactlyInAnyOrder(lost, refused);
  }

  @Test
  void reservedKeysAreForbiddenAndTokenFollowsLevel() throws Exception {
    String reserved = "/kv/" + URLEncoder.encode(ReplicatedSettings.PREFIX, UTF_8) + "x";
    for (String method : List.of("GET", "PUT", "DELETE")) {
      assertThat(curl(reserved + " -X " + method).status()).isEqualTo(403);
    }
    served.cluster.submit(new SwitchCommand.SetTolerance(ToleranceLevel.HIGH));
    await("a refusal", () -> curl("/kv/hello").status() == 401);
    await("a write", () -> Programs.curl(served.http.curlLine().orElseThrow()).status() == 204);
    served.cluster.submit(new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM));
    await("a read", () -> curl("/kv/hello").body().equals("world"));
  }

  @Test
  void promtoolAcceptsMetrics() throws Exception {
    killLeader();
    await("an alarm", () -> curl("/metrics").body().contains("lifeboat_alarm_active{"));
    String metrics = curl("/metrics").body();
    List<String> check = List.of("promtool", "check", "metrics");
    assertThat(Programs.run(metrics, check)).isEqualTo(new Programs.Result(0, ""));
    assertThat(Programs.run(metrics.replace("_total", ""), check).code()).isNotZero();
  }

  @Test
  @Tag("slow")
  void prometheusScrapesFailover(@TempDir Path folder) throws Exception {
    Programs.assumeInstalled("prometheus");
    Path config =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            """
            scrape_configs:
              - job_name: lifeboat
                scrape_interval: 1s
                static_configs: [{targets: ["%s"]}]
            """
                .formatted(URI.create(served.url()).getAuthority()));
    Path log = folder.resolve("log");
    Process prometheus =
        new ProcessBuilder(
                "prometheus",
                "--config.file=" + config,
                "--storage.tsdb.path=" + folder.resolve("data"),
                "--web.listen-address=127.0.0.1:0")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      Matcher listening = Pattern.compile("address=(127.0.0.1:[1-9]\\d+)\\s").matcher("");
      await("Prometheus", () -> listening.reset(Files.readString(log)).find());
      String address = listening.group(1);
      awaitSeries(address, "lifeboat_has_leader == 1");
      NodeId old = killLeader();
      awaitSeries(address, "lifeboat_node_status{node=\"" + old + "\",status=\"killed\"} == 1");
      awaitSeries(address, "lifeboat_node_role{node!=\"" + old + "\",role=\"leader\"} == 1");
      awaitSeries(address, "increase(lifeboat_leader_changes_total[5m]) > 0");
      awaitSeries(address, "delta(lifeboat_term[5m]) > 0");
      awaitSeries(address, "rate(lifeboat_requests_total{outcome=\"served\"}[5m]) > 0");
      awaitSeries(
          address, "histogram_quantile(0.99, lifeboat_request_duration_seconds_bucket) > 0");
      assertThat(hasSeries(address, "lifeboat_node_up{node=\"" + old + "\"} == 1")).isFalse();
    } finally {
      prometheus.destroyForcibly().waitFor();
    }
  }

  private static void awaitSeries(String address, String query) {
    await(query, () -> hasSeries(address, query));
  }

  private static boolean hasSeries(String address, String query) throws Exception {
    return Programs.curl("curl " + address + "/api/v1/query --data-urlencode 'query=" + query + "'")
        .body()
        .contains("\"value\"");
  }
}
