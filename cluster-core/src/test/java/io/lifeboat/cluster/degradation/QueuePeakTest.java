package io.lifeboat.cluster.degradation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QueuePeakTest {
  private final QueuePeak peak = new QueuePeak();
  private long micros;

  private int measure(int ticks, int depth, boolean leaderKnown) {
    int reported = -1;
    for (int i = 0; i < ticks; i++) {
      micros += 100_000;
      reported = peak.next(depth, leaderKnown, micros);
    }
    return reported;
  }

  @Test
  void holdsPeakUntilQueueIsEmptyForThreeSeconds() {
    measure(1, 250, true);
    assertThat(measure(600, 5, true)).isEqualTo(250);
    assertThat(measure(29, 0, true)).isEqualTo(250);
    assertThat(measure(1, 0, true)).isZero();
    assertThat(measure(1, 5, true)).isEqualTo(5);
  }

  @Test
  void peakFromMachineStallExpiresQuickly() {
    micros += 5_000_000;
    assertThat(measure(1, 250, true)).isEqualTo(250);
    assertThat(measure(4, 0, true)).isZero();
  }

  @Test
  void waitingForLeaderIsNotOverload() {
    assertThat(measure(50, 250, false)).isEqualTo(250);
    assertThat(measure(1, 0, true)).isZero();
  }
}
