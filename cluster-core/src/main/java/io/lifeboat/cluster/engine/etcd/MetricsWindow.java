package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.model.MemberMetric;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The last minute of one process's metrics. It computes what the alerts of etcd's monitoring mixin
 * do, over seconds where they take minutes. One thread uses it at a time.
 */
final class MetricsWindow {
  /** Shorter than an alert's delay, so that a single slow request raises none. */
  private static final double RATE_SECONDS = 4;

  private static final double GROWTH_SECONDS = 20;

  /** etcd adds one round trip to its histogram every 30 s. */
  private static final double ROUND_TRIP_SECONDS = 32;

  private static final double KEPT_SECONDS = 60;
  private static final double PREDICTED_SECONDS = 4 * 3_600;
  private static final double LARGE_BYTES = 100 << 20;
  private static final String SIZE = "etcd_mvcc_db_total_size_in_bytes";
  private static final Set<String> FAILURES =
      Set.of(
          "Unknown",
          "FailedPrecondition",
          "ResourceExhausted",
          "Internal",
          "Unavailable",
          "DataLoss",
          "DeadlineExceeded");

  private final Deque<Scrape> scrapes = new ArrayDeque<>();

  /** Adds a scrape, and returns the member's own figures. */
  Map<MemberMetric, Double> add(Scrape now) {
    scrapes.removeIf(each -> now.atSeconds() - each.atSeconds() > KEPT_SECONDS);
    scrapes.addLast(now);
    Scrape recent = before(RATE_SECONDS);
    String changes = "etcd_server_leader_changes_seen_total";
    Map<MemberMetric, Double> values = new EnumMap<>(MemberMetric.class);
    values.put(MemberMetric.LEADERLESS, 1 - now.value("etcd_server_has_leader"));
    values.put(MemberMetric.LEADER_CHANGES, now.value(changes) - scrapes.getFirst().value(changes));
    values.put(MemberMetric.FAILED_REQUESTS_PERCENT, failedPercent(now, recent));
    values.put(
        MemberMetric.FAILED_PROPOSALS, now.rate("etcd_server_proposals_failed_total", recent));
    values.put(
        MemberMetric.REQUEST_SECONDS, now.worstPercentile(MetricsWindow::isShortRequest, recent));
    values.put(
        MemberMetric.ROUND_TRIP_SECONDS,
        now.worstPercentile(
            named("etcd_network_peer_round_trip_time"), before(ROUND_TRIP_SECONDS)));
    values.put(
        MemberMetric.FSYNC_SECONDS,
        now.worstPercentile(named("etcd_disk_wal_fsync_duration"), recent));
    values.put(
        MemberMetric.COMMIT_SECONDS,
        now.worstPercentile(named("etcd_disk_backend_commit_duration"), recent));
    addSizes(now, values);
    return values;
  }

  /**
   * The failed messages in each second, by the hexadecimal ID of their receiver. The window is half
   * as long, so that a quick restart raises no alert.
   */
  Map<String, Double> sendFailures() {
    return scrapes
        .getLast()
        .ratesBy("To", named("etcd_network_peer_sent_failures_total"), before(RATE_SECONDS / 2));
  }

  private void addSizes(Scrape now, Map<MemberMetric, Double> values) {
    double size = now.value(SIZE);
    double used = now.value("etcd_mvcc_db_total_size_in_use_in_bytes");
    double quota = now.value("etcd_server_quota_backend_bytes");
    Scrape earlier = before(GROWTH_SECONDS);
    if (quota > 0) {
      values.put(MemberMetric.QUOTA_PERCENT, 100 * size / quota);
    }
    // The file grows by whole pages, so the first seconds show no trend.
    if (quota > 0 && now.atSeconds() - earlier.atSeconds() >= GROWTH_SECONDS / 2) {
      values.put(
          MemberMetric.PREDICTED_QUOTA_PERCENT,
          100 * (size + PREDICTED_SECONDS * now.rate(SIZE, earlier)) / quota);
    }
    if (used > LARGE_BYTES) {
      values.put(MemberMetric.UNUSED_PERCENT, 100 * (1 - used / size));
    }
  }

  private static double failedPercent(Scrape now, Scrape before) {
    Predicate<String> isHandled = named("grpc_server_handled_total");
    Map<String, Double> failed =
        now.ratesBy(
            "grpc_method",
            isHandled.and(name -> FAILURES.contains(Scrape.label(name, "grpc_code"))),
            before);
    return now.ratesBy("grpc_method", isHandled, before).entrySet().stream()
        .filter(all -> all.getValue() > 0)
        .mapToDouble(all -> 100 * failed.getOrDefault(all.getKey(), 0.0) / all.getValue())
        .max()
        .orElse(0);
  }

  private static boolean isShortRequest(String name) {
    return Scrape.label(name, "grpc_type").equals("unary")
        && !Scrape.label(name, "grpc_method").equals("Defragment");
  }

  private static Predicate<String> named(String prefix) {
    return name -> name.startsWith(prefix);
  }

  /** The scrape whose age is closest to this. */
  private Scrape before(double seconds) {
    double wanted = scrapes.getLast().atSeconds() - seconds;
    return Collections.min(
        scrapes, Comparator.comparingDouble(each -> Math.abs(each.atSeconds() - wanted)));
  }
}
