package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockGuardTest implements ClockGuard.Leader {
  private final List<String> calls = new ArrayList<>();
  private long wallMs = 1_000_000;
  private final ClockGuard guard = new ClockGuard(this, () -> wallMs, 500);

  @Override
  public void excuseSilence(long ms) {
    calls.add("excuse " + ms);
  }

  @Override
  public void stepDown() {
    calls.add("step down");
  }

  private List<String> after(long... stepsMs) {
    for (long step : stepsMs) {
      wallMs += step;
      guard.check();
    }
    return calls;
  }

  @Test
  void ignoresSmallCorrections() {
    assertThat(after(100, -400, 100, 2_500)).isEmpty();
  }

  @Test
  void sleepIsNoSilenceOfTheFollowers() {
    assertThat(after(100, 28_800_000, 100)).containsExactly("excuse 28800000");
  }

  @Test
  void stepsDownOnceWhenTheClockIsSetBackAtOnceOrInSteps() {
    assertThat(after(-3_600_000, 100, 100, -300, -300, 100))
        .containsExactly("step down", "step down");
  }
}
