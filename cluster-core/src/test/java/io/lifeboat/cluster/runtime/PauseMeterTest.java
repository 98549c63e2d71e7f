package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PauseMeterTest {
  private final PauseMeter meter = new PauseMeter(50_000);

  @Test
  void ignoresShortSchedulingDelay() {
    meter.runs(1_000_000);
    assertThat(meter.silentBefore(1_050_000)).isZero();
    assertThat(meter.silentBefore(1_349_999)).isZero();
  }

  @Test
  void reportsLongSilenceAsPauseOnce() {
    meter.runs(1_000_000);
    assertThat(meter.silentBefore(2_200_000)).isEqualTo(1_200_000);
    assertThat(meter.silentBefore(2_250_000)).isZero();
  }

  @Test
  void reportsNoPauseWhileAnotherThreadEmitsFacts() {
    meter.runs(1_000_000);
    for (long at = 1_100_000; at < 3_000_000; at += 100_000) {
      assertThat(meter.silentBefore(at)).isZero();
    }
  }

  @Test
  void lateProcessedFactDoesNotCountAsPause() {
    meter.runs(1_000_000);
    meter.runs(5_000_000);
    assertThat(meter.silentBefore(1_100_000)).isZero();
    assertThat(meter.aliveMicros()).isEqualTo(5_000_000);
  }
}
