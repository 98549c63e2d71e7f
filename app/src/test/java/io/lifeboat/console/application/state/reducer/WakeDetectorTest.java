package io.lifeboat.console.application.state.reducer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WakeDetectorTest {
  private static final long MS = 1_000_000;

  @Test
  void holdsTimeBackOnlyBrieflyAfterLongGap() {
    WakeDetector detector = new WakeDetector(0, 100 * MS);
    assertThat(detector.isWaking(1_900 * MS)).isFalse();

    assertThat(detector.isWaking(60_000 * MS)).isTrue();
    assertThat(detector.isWaking(60_060 * MS)).isTrue();
    assertThat(detector.remainingNanos(60_060 * MS)).isEqualTo(40 * MS);
    assertThat(detector.isWaking(60_100 * MS)).isFalse();
  }
}
