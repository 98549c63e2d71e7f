package io.lifeboat.console.ui.stage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClickGuardTest {
  private static final long MS = 1_000_000;

  private final ClickGuard guard = new ClickGuard(0);

  private boolean click(long atMs) {
    boolean counts = guard.press(atMs * MS);
    guard.release(atMs * MS);
    return counts;
  }

  @Test
  void ignoredClicksDoNotExtendPause() {
    assertThat(click(0)).isTrue();
    assertThat(click(20)).isFalse();
    assertThat(click(499)).isFalse();
    assertThat(click(500)).isTrue();
  }

  @Test
  void heldKeyCountsOnce() {
    assertThat(guard.press(0)).isTrue();

    for (long ms = 1_000; ms < 5_000; ms += 30) {
      assertThat(guard.press(ms * MS)).isFalse();
    }
    guard.release(5_000 * MS);
    assertThat(click(5_001)).isTrue();
  }

  @Test
  void lostReleaseCostsNoLaterClick() {
    guard.press(0);

    assertThat(click(1_500)).isTrue();
  }

  @Test
  void partThatAppearsLateStays() {
    click(0);
    guard.show(2, 3_000 * MS);
    guard.show(2, 3_400 * MS);

    assertThat(click(3_450)).isFalse();
    assertThat(click(3_500)).isTrue();
  }
}
