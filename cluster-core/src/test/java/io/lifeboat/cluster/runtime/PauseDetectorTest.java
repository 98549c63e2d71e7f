package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PauseDetectorTest {
  private final PauseDetector meter = new PauseDetector(50_000);

  @Test
  void ignoresShortSchedulingDelay() {
    meter.recordActivity(1_000_000);
    assertThat(meter.detectPause(1_050_000)).isZero();
    assertThat(meter.detectPause(1_349_999)).isZero();
  }

  @Test
  void reportsLongSilenceAsPauseOnce() {
    meter.recordActivity(1_000_000);
    assertThat(meter.detectPause(2_200_000)).isEqualTo(1_200_000);
    assertThat(meter.detectPause(2_250_000)).isZero();
  }

  @Test
  void reportsNoPauseWhileAnotherThreadEmitsFacts() {
    meter.recordActivity(1_000_000);
    for (long at = 1_100_000; at < 3_000_000; at += 100_000) {
      assertThat(meter.detectPause(at)).isZero();
    }
  }

  @Test
  void lateProcessedFactDoesNotCountAsPause() {
    meter.recordActivity(1_000_000);
    meter.recordActivity(5_000_000);
    assertThat(meter.detectPause(1_100_000)).isZero();
    assertThat(meter.lastActivityMicros()).isEqualTo(5_000_000);
  }
}
