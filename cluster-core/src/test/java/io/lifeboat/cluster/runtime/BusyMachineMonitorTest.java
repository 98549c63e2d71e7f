package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BusyMachineMonitorTest {
  @ParameterizedTest
  @CsvSource({"0, 1000, false", "99, 1000, false", "100, 1000, true", "60000, 60500, false"})
  void reportsOverloadButNoSleep(long lateMs, long periodMs, boolean isReported) {
    assertThat(BusyMachineMonitor.judge(lateMs, periodMs).isPresent()).isEqualTo(isReported);
  }
}
