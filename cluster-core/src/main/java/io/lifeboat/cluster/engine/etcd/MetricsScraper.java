package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.MemberMetric;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the metrics of all members at once, as a Prometheus on their client ports would. */
final class MetricsScraper {
  static final long PAUSE_MS = 2_000;

  private static final Logger LOG = LoggerFactory.getLogger(MetricsScraper.class);
  private static final long ANSWER_MS = 3_000;

  private final EtcdCluster cluster;
  private final FactSink facts;
  private final @Nullable ClientTls tls;
  private final Map<Class<?>, Fact> reported = new HashMap<>();

  MetricsScraper(EtcdCluster cluster, FactSink facts, @Nullable ClientTls tls) {
    this.cluster = cluster;
    this.facts = facts;
    this.tls = tls;
  }

  /** Blocks until each member has answered or has had its time. */
  void scrapeAll() {
    List<NodeId> nodes = cluster.list.nodes();
    Map<NodeId, Map<MemberMetric, Double>> found = new ConcurrentHashMap<>();
    Map<String, Double> sendFailures = new ConcurrentHashMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      nodes.stream()
          .flatMap(node -> cluster.find(node).stream())
          .forEach(member ->
              threads.execute(() ->
                  scrape(member)
                      .ifPresent(values -> {
                        found.put(member.node, values);
                        member
                            .metrics
                            .sendFailures()
                            .forEach((id, rate) -> sendFailures.merge(id, rate, Double::sum));
                      })));
    }
    Map<NodeId, Map<MemberMetric, Double>> all = new TreeMap<>();
    for (NodeId node : nodes) {
      Map<MemberMetric, Double> values =
          new EnumMap<>(found.getOrDefault(node, Map.of(MemberMetric.DOWN, 1.0)));
      cluster
          .list
          .find(node)
          .map(entry -> sendFailures.get(Long.toHexString(entry.id())))
          .ifPresent(rate -> values.put(MemberMetric.SEND_FAILURES, rate));
      values.replaceAll((_, value) -> Math.rint(value * 1_000) / 1_000);
      values.values().removeIf(value -> value <= 0);
      all.put(node, Collections.unmodifiableMap(values));
    }
    offerIfNew(new Fact.MetricsScraped(all));
    if (tls != null) {
      offerIfNew(tls.describe(cluster.list.nodes()));
    }
  }

  private Optional<Map<MemberMetric, Double>> scrape(EtcdMember member) {
    if (tls != null) {
      tls.shakeHands(member.node, cluster.ports.clientPort(member.node));
      if (tls.isRefused(member.node)) {
        return Optional.empty();
      }
    }
    cluster.outputs.sampleProcess(member);
    try {
      String page = member.api.metrics(ANSWER_MS);
      Map<MemberMetric, Double> values =
          member.metrics.add(Scrape.parse(facts.nowMicros() / 1e6, page));
      cluster.outputs.onMetrics(member, page, values);
      return Optional.of(values);
    } catch (SocketTimeoutException _) {
      cluster.outputs.onScrapeTimedOut(member.node, ANSWER_MS);
      return Optional.empty();
    } catch (IOException e) {
      LOG.debug("{} has no metrics: {}", member.node, e.toString());
      return Optional.empty();
    }
  }

  private void offerIfNew(Fact level) {
    if (!cluster.isClosed() && !level.equals(reported.put(level.getClass(), level))) {
      facts.offer(FactRecord.CONDUCTOR, level);
    }
  }
}
