package io.lifeboat.console.application.training.speaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class PreviewPaceTest {
  /** The times of the pictures in the first six seconds, in milliseconds. */
  private static List<Integer> pictures(boolean isMoving, IntPredicate changesAt) {
    PreviewPace pace = new PreviewPace();
    List<Integer> taken = new ArrayList<>();
    for (int ms = 0; ms < 6_000; ms += 100) {
      if (changesAt.test(ms)) {
        pace.recordChange(ms * 1_000_000L);
      }
      if (pace.isDue(ms * 1_000_000L, isMoving)) {
        taken.add(ms);
      }
    }
    return taken;
  }

  @Test
  void pictureAtRestIsTakenLessOftenThanRing() {
    assertThat(pictures(false, _ -> false)).containsExactly(0, 5_000);
    assertThat(pictures(true, _ -> false)).containsExactly(0, 1_000, 2_000, 3_000, 4_000, 5_000);
  }

  @Test
  void changeIsShownAtOnceAndOnceMore() {
    assertThat(pictures(false, ms -> ms == 2_000)).containsExactly(0, 2_200, 3_200);
  }

  @Test
  void constantChangesGiveTwoPicturesPerSecond() {
    assertThat(pictures(false, _ -> true)).hasSize(12);
  }
}
