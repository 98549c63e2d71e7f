package io.lifeboat.console.ui.pages.data.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which part of logs of any length is in sight. */
class LogViewportTest {
  private static final double WIDTH = 900;
  private static final LogBounds MILLIONS = new LogBounds(1_000_001, 48_000_000);

  private static LogViewport start() {
    return LogViewport.initial(WIDTH).atEnd(MILLIONS);
  }

  @Test
  void leavesRoomAtEndForNewEntries() {
    LogViewport end = start();

    assertThat(end.indexAt(end.x(48_000_000.0) + 1)).isEqualTo(48_000_000);
    assertThat(end.x(48_000_001.0)).isEqualTo(WIDTH - 3 * LogViewport.CELL, within(0.001));
    assertThat(end.lastIndex() - end.firstIndex()).isEqualTo(29);
  }

  @Test
  void fitsAndPositionsMillionsOfEntries() {
    LogViewport whole = start().zoomedToFit(MILLIONS);

    assertThat(whole.firstIndex()).isEqualTo(1_000_001);
    assertThat(whole.lastIndex()).isGreaterThanOrEqualTo(48_000_000);
    assertThat(whole.hasVisibleCells()).isFalse();
    assertThat(whole.indicesPerPixel()).isBetween(50_000L, 60_000L);
    assertThat(whole.indexAt(whole.x(24_000_000.5))).isEqualTo(24_000_000);
  }

  @Test
  void zoomKeepsIndexUnderPointer() {
    LogViewport before = start().centredOn(20_000_000, MILLIONS);
    long pointed = before.indexAt(300);

    for (double factor : new double[] {2, 0.5, 0.01, 0.001}) {
      assertThat(before.zoomed(factor, 300, MILLIONS).indexAt(300)).isEqualTo(pointed);
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.000_000_001, 0.3, 1, 3, 1_000_000_000})
  void zoomStaysWithinBounds(double factor) {
    LogViewport zoomed = start().zoomed(factor, WIDTH, MILLIONS);

    assertThat(zoomed.left()).isGreaterThanOrEqualTo(1_000_001);
    assertThat(zoomed.cell()).isLessThanOrEqualTo(LogViewport.LARGEST_CELL);
    assertThat(zoomed.x(1_000_001.0)).isLessThanOrEqualTo(0);
    assertThat(zoomed.x(48_000_001.0)).isGreaterThan(0);
  }

  @Test
  void panningStopsAtBothEnds() {
    assertThat(start().movedBy(-1e12, MILLIONS).left()).isEqualTo(1_000_001.0);
    assertThat(start().movedBy(1e12, MILLIONS)).isEqualTo(start());
  }

  @Test
  void shortLogStartsAtLeftEdge() {
    LogBounds three = new LogBounds(1, 3);

    assertThat(LogViewport.initial(WIDTH).atEnd(three).left()).isEqualTo(1.0);
    assertThat(LogViewport.initial(WIDTH).zoomedToFit(three).cell()).isEqualTo(LogViewport.CELL);
    assertThat(new LogBounds(0, 0)).isEqualTo(new LogBounds(1, 1));
  }

  @Test
  void doesNotScrollWhileIndexIsVisible() {
    LogViewport viewport = start().centredOn(30_000_000, MILLIONS);

    assertThat(viewport.scrolledTo(30_000_003, MILLIONS)).isEqualTo(viewport);
    LogViewport moved = viewport.scrolledTo(31_000_000, MILLIONS);
    assertThat(moved.x(31_000_000.5)).isEqualTo(WIDTH / 2, within(0.001));
  }

  @Test
  void scrollsBackIntoBoundsAfterTruncation() {
    LogViewport before = start();

    LogViewport after = before.clampedTo(new LogBounds(1_000_001, 40_000_000));

    assertThat(after.x(40_000_001.0)).isGreaterThan(0).isLessThan(WIDTH);
  }

  @Test
  void widerViewShowsMoreEntriesAtSameScale() {
    LogViewport wide = start().resized(1_800, MILLIONS);

    assertThat(wide.cell()).isEqualTo(LogViewport.CELL);
    assertThat(wide.lastIndex()).isGreaterThanOrEqualTo(48_000_000);
  }
}
