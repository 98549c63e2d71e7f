package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PauseDetectorTest {
  private final List<Long> lengths = new ArrayList<>();
  private final PauseDetector detector =
      new PauseDetector(50_000, (from, until) -> lengths.add(until - from));

  private List<Long> pausesIn(long... reportsMicros) {
    LongStream.of(reportsMicros).forEach(detector::recordActivity);
    return lengths;
  }

  @Test
  void ignoresShortSchedulingDelay() {
    assertThat(pausesIn(50_000, 349_999)).isEmpty();
  }

  @Test
  void reportsLongSilenceAsPauseOnce() {
    assertThat(pausesIn(100_000, 1_300_000, 1_300_001, 1_350_000)).containsExactly(1_200_000L);
  }

  @Test
  void reportsNoPauseWhileAnyThreadRuns() {
    assertThat(pausesIn(LongStream.range(1, 30).map(step -> step * 100_000).toArray())).isEmpty();
  }

  @Test
  void lateReportNeitherHidesNorRepeatsPause() {
    assertThat(pausesIn(100_000, 120_000, 15_120_000, 130_000, 15_150_000))
        .containsExactly(15_000_000L);
  }
}
