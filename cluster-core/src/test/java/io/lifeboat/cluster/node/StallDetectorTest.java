package io.lifeboat.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
  private static List<Boolean> verdicts(long... samples) {
    StallDetector detector = new StallDetector(1);
    return LongStream.of(samples).mapToObj(detector::isStalled).toList();
  }

  @Test
  void valueThatStandsStillIsStall() {
    assertThat(verdicts(0, 0, 0)).containsExactly(false, false, true);
    assertThat(verdicts(7, 7, 7)).containsExactly(false, false, true);
  }

  @Test
  void progressStartsTheCountAgain() {
    assertThat(verdicts(0, 0, 5, 5, 5)).containsExactly(false, false, false, false, true);
  }

  /** The measure of a learner in etcd falls back to zero at the moment when it has caught up. */
  @Test
  void returnToEarlierValueIsProgress() {
    assertThat(verdicts(0, 0, 40, 0, 0)).containsOnly(false);
  }
}
