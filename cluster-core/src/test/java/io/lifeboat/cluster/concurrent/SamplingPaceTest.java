package io.lifeboat.cluster.concurrent;

import static io.lifeboat.cluster.concurrent.SamplingPace.intervalMicros;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SamplingPaceTest {
  @Test
  void workLengthensInterval() {
    assertThat(intervalMicros(List.of(100_000L, 100_000L, 100_000L))).isEqualTo(3_000_000);
  }

  @Test
  void waitingForReplicasDoesNotLengthenInterval() {
    assertThat(intervalMicros(List.of(1_000L, 900_000L, 1_900_000L)))
        .isEqualTo(intervalMicros(List.of(1_000L, 1_000L, 1_000L)));
    assertThat(intervalMicros(List.of())).isZero();
  }

  @Test
  void sleepOfMachineDoesNotStopSampling() {
    assertThat(intervalMicros(List.of(3_600_000_000L))).isEqualTo(10_000_000);
  }
}
