package io.lifeboat.cluster.detection.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaComparisonTest {
  @ParameterizedTest
  @CsvSource({
    "29999, 999, 12800, false",
    "30000, 0, 12800, true",
    "2000, 1000, 12800, true",
    "199999, 50000, 12800000, false",
    "200000, 0, 12800000, true"
  })
  void comparesLargerStoreLessOften(long sinceMs, long newEntries, long cost, boolean isDue) {
    assertThat(ReplicaComparison.isRoutineDue(sinceMs, newEntries, cost)).isEqualTo(isDue);
  }
}
