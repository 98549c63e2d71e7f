package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lifeboat.cluster.model.MemberMetric;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsWindowTest {
  private static final String HEALTHY =
      "etcd_server_has_leader 1\netcd_server_quota_backend_bytes 2.147483648e+09\n";
  private static final String FSYNC = "etcd_disk_wal_fsync_duration_seconds_bucket{";

  private final MetricsWindow window = new MetricsWindow();

  private Map<MemberMetric, Double> add(double seconds, String page) {
    return window.add(Scrape.parse(seconds, HEALTHY + page));
  }

  private static List<MemberMetric> exceeded(Map<MemberMetric, Double> values) {
    return Stream.of(MemberMetric.values()).filter(each -> each.isExceededIn(values)).toList();
  }

  private static String histogram(String start, int quick, int slow) {
    return start
        + "le=\"0.001\"} "
        + quick
        + "\n"
        + start
        + "le=\"0.256\"} "
        + quick
        + "\n"
        + start
        + "le=\"0.512\"} "
        + (quick + slow)
        + "\n"
        + start
        + "le=\"+Inf\"} "
        + (quick + slow)
        + "\n";
  }

  @Test
  void percentileCoversOnlyRecentSamplesAndInterpolates() {
    assertThat(exceeded(add(0, histogram(FSYNC, 100_000, 0)))).isEmpty();

    assertThat(add(2, histogram(FSYNC, 100_000, 5)).get(MemberMetric.FSYNC_SECONDS))
        .isCloseTo(0.256 + 0.99 * 0.256, within(1e-9));
    assertThat(exceeded(add(6, histogram(FSYNC, 100_040, 5)))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcd_disk_backend_commit_duration_seconds_bucket{ | COMMIT_SECONDS
          etcd_network_peer_round_trip_time_seconds_bucket{To="a", | ROUND_TRIP_SECONDS
          grpc_server_handling_seconds_bucket{grpc_method="Put",grpc_type="unary", | REQUEST_SECONDS
          grpc_server_handling_seconds_bucket{grpc_method="Defragment",grpc_type="unary", |
          grpc_server_handling_seconds_bucket{grpc_method="Watch",grpc_type="bidi_stream", |
          """)
  void slowSamplesExceedTheirOwnThreshold(String start, MemberMetric expected) {
    add(0, "");

    assertThat(exceeded(add(2, histogram(start, 10, 1))))
        .isEqualTo(Stream.ofNullable(expected).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcd_server_leader_changes_seen_total 3 |
          etcd_server_leader_changes_seen_total 4 | LEADER_CHANGES
          etcd_server_proposals_failed_total 10 |
          etcd_server_proposals_failed_total 11 | FAILED_PROPOSALS
          grpc_server_handled_total{grpc_code="NotFound",grpc_method="Put"} 1 |
          grpc_server_handled_total{grpc_code="Unavailable",grpc_method="Put"} 1 | FAILED_REQUESTS_PERCENT
          etcd_mvcc_db_total_size_in_bytes 2.0e9 |
          etcd_mvcc_db_total_size_in_bytes 2.1e9 | QUOTA_PERCENT
          """)
  void counterExceedsItsThreshold(String line, MemberMetric expected) {
    add(0, "");

    assertThat(exceeded(add(2, line))).isEqualTo(Stream.ofNullable(expected).toList());
  }

  @ParameterizedTest
  @CsvSource({"140000, false", "160000, true"})
  void growthCountsIfItReachesQuotaInFourHours(int bytesPerSecond, boolean expected) {
    add(0, "");

    assertThat(
            MemberMetric.PREDICTED_QUOTA_PERCENT.isExceededIn(
                add(20, "etcd_mvcc_db_total_size_in_bytes " + 20 * bytesPerSecond)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"1e8, false", "1.1e8, true", "2.1e8, false"})
  void onlyLargeDatabaseIsFragmented(String used, boolean expected) {
    assertThat(
            MemberMetric.UNUSED_PERCENT.isExceededIn(
                add(
                    0,
                    "etcd_mvcc_db_total_size_in_bytes 4e8\netcd_mvcc_db_total_size_in_use_in_bytes "
                        + used)))
        .isEqualTo(expected);
  }

  @Test
  void pageCutAnywhereGivesFiniteFigures() {
    String page = histogram(FSYNC, 3, 2) + "etcd_network_peer_sent_failures_total{To=\"a\"} 4";
    for (int length = 0; length <= page.length(); length++) {
      assertThat(add(4.0 * length, page.substring(0, length)).values()).allMatch(Double::isFinite);
    }
    assertThat(window.sendFailures()).isEqualTo(Map.of("a", 1.0));
  }
}
