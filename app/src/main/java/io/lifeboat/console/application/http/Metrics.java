package io.lifeboat.console.application.http;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lifeboat.cluster.collect.BinarySearch;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.StoreUse;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.alarm.AlarmState;
import io.lifeboat.console.application.state.alarm.AlarmSummary;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** One state in Prometheus's text format. Users' dashboards depend on the names. */
final class Metrics {
  private static final String PREFIX = "lifeboat_";

  /** Each is also a bound of the account's buckets, so the counts are exact. */
  private static final double[] BOUNDS_S = {
    0.001, 0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, Double.POSITIVE_INFINITY
  };

  private static final Map<String, ToLongFunction<RequestCounts>> OUTCOMES =
      Map.of(
          "served",
          RequestCounts::served,
          "from-replica",
          RequestCounts::fromReplica,
          "refused",
          RequestCounts::refused,
          "failed",
          RequestCounts::failed,
          "not-known",
          RequestCounts::notKnown,
          "not-sent",
          RequestCounts::notSent);

  private final MetricSnapshots.Builder all = MetricSnapshots.builder();

  private Metrics() {}

  static Response of(ConsoleState state, Counters counters) throws IOException {
    Metrics metrics = new Metrics();
    metrics.addService(state.service(), counters.leaderChanges(state));
    metrics.addNodes(state.remainingNodes());
    state.storeUse().ifPresent(metrics::addStore);
    metrics.addRequests(state, counters);
    metrics.addSwitches(state);
    metrics.addAlarms(state.alarms());
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.create().write(text, metrics.all.build());
    return Response.of(200, text.toString(UTF_8))
        .with("Content-Type", PrometheusTextFormatWriter.CONTENT_TYPE);
  }

  private void addService(ServiceState service, long leaderChanges) {
    gauge(
        "service_status",
        "1 for the status of the service.",
        flags(Labels.EMPTY, "status", ServiceStatus.values(), service.status()::equals));
    gauge(
        "has_leader",
        "1 while a leader is ready.",
        Stream.of(point(Labels.EMPTY, service.leaderReady() ? 1 : 0)));
    gauge("term", "The current term or ballot.", Stream.of(point(Labels.EMPTY, service.term())));
    all.metricSnapshot(
        CounterSnapshot.builder()
            .name(PREFIX + "leader_changes")
            .help("Elections won after the first.")
            .dataPoint(count(Labels.EMPTY, leaderChanges))
            .build());
  }

  private void addNodes(List<ObservedNode> nodes) {
    gauge(
        "node_status",
        "1 for the status of the node's process.",
        nodes.stream()
            .flatMap(node ->
                flags(labelOf(node), "status", NodeStatus.values(), node.status()::equals)));
    gauge(
        "node_role",
        "1 for the role that a running node last reported.",
        nodes.stream().flatMap(Metrics::roles));
    gauge(
        "node_up",
        "1 while the node runs and responds.",
        perNode(nodes, node -> node.isAvailable() && !node.contact().silent() ? 1 : 0));
    gauge("node_term", "The node's term or ballot.", perNode(nodes, ObservedNode::term));
    gauge(
        "node_commit_index", "The node's commit index.", perNode(nodes, ObservedNode::commitIndex));
    gauge(
        "node_applied_index",
        "The last index that the node applied.",
        perNode(nodes, node -> node.indexes().applied()));
  }

  private static Stream<GaugeDataPointSnapshot> roles(ObservedNode node) {
    return flags(
        labelOf(node), "role", Role.values(), role -> node.status().isUp() && role == node.role());
  }

  private void addStore(StoreUse use) {
    gauge(
        "store_used_bytes",
        "The size of the store, as its quota counts it.",
        Stream.of(point(Labels.EMPTY, use.bytes())));
    gauge(
        "store_quota_bytes",
        "The size beyond which the store refuses writes.",
        Stream.of(point(Labels.EMPTY, use.quotaBytes())));
  }

  private void addRequests(ConsoleState state, Counters counters) {
    CounterSnapshot.Builder outcomes =
        CounterSnapshot.builder().name(PREFIX + "requests").help("Requests of all clients.");
    HistogramSnapshot.Builder durations =
        HistogramSnapshot.builder()
            .name(PREFIX + "request_duration_seconds")
            .help("Latency of answered requests, from the time at which they were due.");
    for (RequestPriority priority : RequestPriority.values()) {
      Labels labels = Labels.of("priority", kebabCase(priority));
      OUTCOMES.forEach((outcome, figure) ->
          outcomes.dataPoint(
              count(labels.add("outcome", outcome), counters.requests(state, priority, figure))));
      durations.dataPoint(histogram(labels, counters.latencies(state, priority)));
    }
    all.metricSnapshot(outcomes.build()).metricSnapshot(durations.build());
  }

  static HistogramDataPointSnapshot histogram(Labels labels, Latencies latencies) {
    long[] counts = new long[BOUNDS_S.length];
    long sumMs = 0;
    for (Map.Entry<Long, Long> bucket : latencies.ms().entrySet()) {
      double seconds = bucket.getKey() / 1_000.0;
      counts[BinarySearch.first(0, counts.length, i -> BOUNDS_S[i] >= seconds)] +=
          bucket.getValue();
      sumMs += bucket.getKey() * bucket.getValue();
    }
    return HistogramDataPointSnapshot.builder()
        .labels(labels)
        .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS_S, counts))
        .sum(sumMs / 1_000.0)
        .build();
  }

  private void addSwitches(ConsoleState state) {
    gauge(
        "degrade_switch_on",
        "1 while the switch reduces the service.",
        flags(Labels.EMPTY, "switch", DegradeSwitch.values(), state.degradation()::isOn));
    gauge(
        "protection_switch_on",
        "1 while the protection is on.",
        flags(Labels.EMPTY, "switch", SwitchName.values(), state.switchesOn()::contains));
  }

  private void addAlarms(AlarmSummary alarms) {
    gauge(
        "alarm_active",
        "1 for each alarm that is neither cleared nor shelved.",
        alarms.active().stream()
            .filter(line -> line.state() != AlarmState.RETURNED)
            .map(line -> point(labelsOf(line), 1)));
  }

  private static Labels labelsOf(AlarmLine line) {
    return Labels.of("alarm", line.key().kind().id())
        .add("subject", line.key().subject().id())
        .add("priority", kebabCase(line.priority()));
  }

  private void gauge(String name, String help, Stream<GaugeDataPointSnapshot> points) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(PREFIX + name).help(help);
    points.forEach(gauge::dataPoint);
    all.metricSnapshot(gauge.build());
  }

  private static <E extends Enum<E>> Stream<GaugeDataPointSnapshot> flags(
      Labels labels, String label, E[] constants, Predicate<E> isSet) {
    return Stream.of(constants)
        .map(each -> point(labels.add(label, kebabCase(each)), isSet.test(each) ? 1 : 0));
  }

  private static Stream<GaugeDataPointSnapshot> perNode(
      List<ObservedNode> nodes, ToLongFunction<ObservedNode> figure) {
    return nodes.stream().map(node -> point(labelOf(node), figure.applyAsLong(node)));
  }

  private static Labels labelOf(ObservedNode node) {
    return Labels.of("node", node.node().toString());
  }

  private static GaugeDataPointSnapshot point(Labels labels, long value) {
    return GaugeDataPointSnapshot.builder().labels(labels).value((double) value).build();
  }

  private static CounterDataPointSnapshot count(Labels labels, long value) {
    return CounterDataPointSnapshot.builder().labels(labels).value((double) value).build();
  }
}
