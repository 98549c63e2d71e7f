package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.runtime.FactWatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Failovers of etcd with and without the proxy, measured the same way in turns: from SIGKILL of the
 * leader to the first acknowledged put. {@code -Dfailovers=N} sets how many each side has.
 */
@Tag("bench")
@Timeout(1_800)
class ProxyCostTest {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyCostTest.class);
  private static final ClusterConfig CONFIG =
      ClusterConfig.defaults(36).withEngine(EngineKind.ETCD).withSize(3);
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @TempDir Path bareRoot;

  /** Three members whose processes the test can kill and start. */
  private record Side(List<String> clientUrls, Consumer<Integer> kill, Consumer<Integer> start) {}

  @Test
  void proxyAddsAtMostAFifthToFailover() throws Exception {
    assumeTrue(new EtcdEngine().unavailableReason().isEmpty(), "etcd is not installed");
    Map<Integer, Process> bare = new HashMap<>();
    try (EtcdPorts ports = EtcdPorts.claim(bareRoot, false);
        EmbeddedCluster cluster =
            new EmbeddedCluster(CONFIG.withWorkload(CONFIG.workload().withEnabled(false)))) {
      FactWatch facts = new FactWatch(cluster);
      cluster.start().toCompletableFuture().join();
      Side proxied =
          new Side(
              facts.await(Fact.MembersSetUp.class, any -> true).nodes().stream()
                  .limit(3)
                  .map(MemberSettings::clientUrl)
                  .toList(),
              i ->
                  cluster
                      .submit(new NemesisCommand.KillNode(NodeId.of(i + 1), 0))
                      .outcome()
                      .toCompletableFuture()
                      .join(),
              i ->
                  cluster
                      .submit(new OperatorCommand.StartNode(NodeId.of(i + 1)))
                      .outcome()
                      .toCompletableFuture()
                      .join());
      Side direct =
          new Side(
              CONFIG.nodes().stream().map(ports::clientUrl).toList(),
              i -> bare.get(i).destroyForcibly(),
              i -> bare.put(i, startBare(ports, NodeId.of(i + 1))));
      IntStream.range(0, 3).forEach(direct.start::accept);

      LongSummaryStatistics with = new LongSummaryStatistics();
      LongSummaryStatistics without = new LongSummaryStatistics();
      for (int i = 0; i < Integer.getInteger("failovers", 40); i++) {
        with.accept(failoverMs(proxied));
        without.accept(failoverMs(direct));
      }

      LOG.warn("Failover in ms with the proxy: {}; without it: {}", with, without);
      assertThat(with.getAverage() / without.getAverage()).isLessThanOrEqualTo(1.2);
    } finally {
      bare.values().forEach(process -> process.destroyForcibly().onExit().join());
    }
  }

  private Process startBare(EtcdPorts ports, NodeId node) {
    Function<NodeId, String> peer = each -> EtcdPorts.url(ports.peerPort(each));
    try {
      return EtcdProgram.find()
          .command(
              List.of(
                  "--name=" + node,
                  "--data-dir=" + bareRoot.resolve(node.value()),
                  "--listen-client-urls=" + ports.clientUrl(node),
                  "--advertise-client-urls=" + ports.clientUrl(node),
                  "--listen-peer-urls=" + peer.apply(node),
                  "--initial-advertise-peer-urls=" + peer.apply(node),
                  "--initial-cluster="
                      + CONFIG.nodes().stream()
                          .map(each -> each + "=" + peer.apply(each))
                          .collect(Collectors.joining(",")),
                  "--election-timeout=" + CONFIG.electionTimeoutMs(),
                  "--heartbeat-interval=" + CONFIG.heartbeatMs(),
                  "--pre-vote"))
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long failoverMs(Side side) {
    List<MemberStatus> all =
        await()
            .atMost(LIMIT)
            .ignoreExceptions()
            .during(Duration.ofMillis(500))
            .until(
                () ->
                    side.clientUrls.stream()
                        .map(url -> MemberStatus.of(call(url, "maintenance/status", Map.of())))
                        .toList(),
                now ->
                    now.stream()
                        .allMatch(each ->
                            each.leader() != 0 && each.leader() == now.getFirst().leader()));
    int leader = IntStream.range(0, 3).filter(i -> all.get(i).leads()).findFirst().orElseThrow();
    String other = side.clientUrls.get((leader + 1) % 3);
    long startNanos = System.nanoTime();
    side.kill.accept(leader);
    // A put that is forwarded to the old leader hangs, so a new one is sent every 10 ms.
    AtomicLong firstNanos = new AtomicLong();
    await()
        .atMost(LIMIT)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> {
          ClusterChanges.async(() -> call(other, "kv/put", Map.of("key", "YQ==")))
              .thenRun(() -> firstNanos.compareAndSet(0, System.nanoTime()));
          return firstNanos.get() != 0;
        });
    side.start.accept(leader);
    return TimeUnit.NANOSECONDS.toMillis(firstNanos.get() - startNanos);
  }

  private static JsonNode call(String url, String path, Map<String, ?> request) {
    int port = URI.create(url).getPort();
    try (EtcdApi api = new EtcdApi(port, port)) {
      return api.post(path, request, 1_000);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
