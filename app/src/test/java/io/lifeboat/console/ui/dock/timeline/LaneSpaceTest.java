package io.lifeboat.console.ui.dock.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LaneSpaceTest {
  private final LaneSpace space = new LaneSpace();

  @Test
  void labelTakesFirstGapThatIsWideEnough() {
    space.take(60, 68);
    space.take(8, 16);
    space.take(30, 38);

    assertThat(space.find(10, 200, 14)).hasValue(16);
    assertThat(space.find(10, 200, 20)).hasValue(38);
    assertThat(space.find(10, 200, 40)).hasValue(68);
    assertThat(space.find(10, 100, 40)).isEmpty();
  }

  @Test
  void marksOutsideBandDoNotMoveLabel() {
    space.take(0, 8);
    space.take(90, 98);

    assertThat(space.find(20, 80, 60)).hasValue(20);
    assertThat(space.isFree(8, 90)).isTrue();
    assertThat(space.isFree(7, 15)).isFalse();
  }
}
