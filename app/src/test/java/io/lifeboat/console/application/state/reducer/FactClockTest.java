package io.lifeboat.console.application.state.reducer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FactClockTest {
  private long nanos = 7_000_000_000L;
  private final FactClock clock = new FactClock(() -> nanos);

  private void pass(long micros) {
    nanos += micros * 1_000;
  }

  @Test
  void returnsZeroBeforeFirstFact() {
    pass(5_000);
    assertThat(clock.nowMicros()).isZero();
  }

  @Test
  void advancesBetweenFacts() {
    clock.observe(1_000_000);
    pass(250_000);
    assertThat(clock.nowMicros()).isEqualTo(1_250_000);
  }

  @Test
  void syncsToLeastDelayedFact() {
    clock.observe(1_000_000);
    pass(100_000);
    clock.observe(1_130_000);
    assertThat(clock.nowMicros()).isEqualTo(1_130_000);
  }

  @Test
  void lateFactDoesNotRewindClock() {
    clock.observe(1_000_000);
    pass(100_000);
    clock.observe(1_020_000);
    assertThat(clock.nowMicros()).isEqualTo(1_100_000);
  }
}
