package io.lifeboat.console.application.state.reducer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WakeDetectorTest {
  private static final long MS = 1_000_000;

  private final WakeDetector detector = new WakeDetector(0);

  @Test
  void holdsTimeBackOnlyBrieflyAfterLongGap() {
    assertThat(detector.planWait(Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
    assertThat(detector.isWaking(1_900 * MS)).isFalse();
    assertThat(detector.isWaking(60_000 * MS)).isTrue();
    assertThat(detector.isWaking(60_160 * MS)).isTrue();
    assertThat(detector.planWait(0)).isEqualTo(40 * MS);
    assertThat(detector.isWaking(60_200 * MS)).isFalse();
  }

  @Test
  void holdsTimeBackAfterWaitThatEndedLate() {
    detector.planWait(300 * MS);
    assertThat(detector.isWaking(340 * MS)).isFalse();

    detector.planWait(300 * MS);
    assertThat(detector.isWaking(700 * MS)).isTrue();

    assertThat(detector.planWait(0)).isEqualTo(200 * MS);
    assertThat(detector.isWaking(901 * MS)).isFalse();
  }
}
