package io.lifeboat.console.ui.pages.data.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where rows and cells are. */
class LogLayoutTest {

  @ParameterizedTest
  @CsvSource({"3, 13", "5, 13", "9, 13", "5, 20"})
  void allRowsVisibleFromMinimumHeight(int rows, double px) {
    double least = LogLayout.minHeight(rows, px);

    for (double height :
        new double[] {least, least * 1.3, LogLayout.preferredHeight(rows, px), 900}) {
      LogLayout layout = new LogLayout(600, height, rows, px, 0);
      assertThat(layout.rowTop(layout.rows())).isLessThanOrEqualTo(height);
      for (int row = 0; row < rows; row++) {
        assertThat(layout.rowAt(layout.rowTop(row) + 1)).isEqualTo(row);
        assertThat(layout.cellTop(row) + layout.cellHeight()).isLessThan(layout.rowTop(row + 1));
        assertThat(layout.cellHeight()).isGreaterThanOrEqualTo(px * 1.1);
      }
    }
  }

  @Test
  void hitTestsAxisAndRows() {
    LogLayout layout = new LogLayout(600, 300, 3, 13, 0);

    assertThat(layout.rowAt(layout.rowTop(0) - 1)).isEqualTo(-1);
    assertThat(layout.rowAt(layout.rowTop(layout.rows()) + 1)).isEqualTo(-1);
    assertThat(layout.isOnCells(layout.left() - 1)).isFalse();
    assertThat(layout.isOnCells(layout.left())).isTrue();
  }

  @Test
  void tinyViewKeepsPositiveWidth() {
    assertThat(new LogLayout(10, 10, 0, 13, 0).cellsWidth()).isEqualTo(1);
    assertThat(new LogLayout(10, 10, 0, 13, 0).rowAt(60)).isEqualTo(-1);
  }
}
