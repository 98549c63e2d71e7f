package io.lifeboat.console.application.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.Served;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What curl gets from /metrics and /health, for made-up runs. */
class MetricsTest {
  private static final NodeId N3 = NodeId.of(3);

  private final HttpGateway http = new HttpGateway();
  private final Facts facts = Facts.healthy(3);

  @BeforeEach
  void open() {
    follow(facts);
    assertThat(http.open(0)).isEmpty();
  }

  @AfterEach
  void close() {
    http.close();
  }

  private void follow(Facts run) {
    http.follow(
        ClientPort.unavailable(Explanation.CLUSTER_NOT_RUNNING.of()),
        run::state,
        ToleranceLevel.LOW,
        () -> false);
  }

  private String get(String path) throws Exception {
    return Programs.curl("curl " + http.url().orElseThrow() + path).body();
  }

  private static void answerTen(Facts run) {
    DueRequests ten =
        new DueRequests(
            0, RequestPriority.NORMAL, Served.ALL, new Latencies(Map.of(100L, 10L)), null, null);
    run.add(
        new Fact.GatewayFigures(
            250,
            List.of(),
            List.of(),
            Degradations.breaker(BreakerState.CLOSED),
            0,
            0,
            0,
            0,
            List.of(ten),
            null,
            null));
  }

  private void assertCounters(int requests, int leaderChanges) throws Exception {
    assertThat(get("/metrics").lines())
        .contains(
            "lifeboat_requests_total{outcome=\"served\",priority=\"normal\"} " + (double) requests,
            "lifeboat_request_duration_seconds_count{priority=\"normal\"} " + requests,
            "lifeboat_request_duration_seconds_sum{priority=\"normal\"} " + requests / 10.0,
            "lifeboat_leader_changes_total " + (double) leaderChanges);
  }

  @Test
  void countersRestartWhenPortReturnsToCluster() throws Exception {
    answerTen(facts.ready(2, 2).ready(1, 3));
    answerTen(facts);
    assertCounters(20, 2);

    Facts drill = new Facts();
    follow(drill);
    answerTen(drill);
    answerTen(facts.ready(2, 4));
    assertCounters(10, 0);

    follow(facts);
    assertCounters(0, 0);
    answerTen(facts.ready(1, 5));
    assertCounters(10, 1);
  }

  @Test
  void seriesOfRemovedNodeEndUntilItIsAddedAgain() throws Exception {
    facts.add(new Fact.NodeRemoved(N3), "c1");
    assertThat(get("/metrics")).contains("node=\"n2\"").doesNotContain("node=\"n3\"");
    facts.add(new Fact.NodeStarting(N3));
    assertThat(get("/metrics")).contains("node_up{node=\"n3\"}");
  }

  @Test
  void nodeStaysDownWhileItsRepairHasNotSucceeded() throws Exception {
    facts
        .add(
            new Fact.RepairChanged(N3, RepairKind.REBUILD, RepairPhase.STARTED, Phrase.EMPTY, null),
            "c1")
        .add(new Fact.NodeRemoved(N3), "c1");
    assertThat(get("/metrics")).contains("node_up{node=\"n3\"} 0");
    facts.add(
        new Fact.RepairChanged(N3, RepairKind.REBUILD, RepairPhase.FAILED, Phrase.EMPTY, null),
        "c1");
    assertThat(get("/metrics")).contains("node_up{node=\"n3\"} 0");
  }

  @Test
  void healthAndMetricsAreDegradedWhileRequestsFail() throws Exception {
    facts.load(10, Served.HALF);
    assertThat(get("/health")).contains("\"status\":\"degraded\"");
    assertThat(get("/metrics")).contains("service_status{status=\"degraded\"} 1");
  }

  @Test
  void promtoolAcceptsQuotaOnceItIsKnown() throws Exception {
    assertThat(get("/metrics")).doesNotContain("lifeboat_store_");
    facts.add(new Fact.QuotaUsed(1_000, 9_000_000));
    String metrics = get("/metrics");
    assertThat(metrics.lines())
        .contains("lifeboat_store_used_bytes 1000.0", "lifeboat_store_quota_bytes 9000000.0");
    assertThat(Programs.run(metrics, List.of("promtool", "check", "metrics")))
        .isEqualTo(new Programs.Result(0, ""));
  }
}
