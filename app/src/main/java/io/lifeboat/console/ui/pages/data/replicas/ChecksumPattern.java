package io.lifeboat.console.ui.pages.data.replicas;

import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;

/** The last four digits of a checksum as a symmetric pattern: a row for each digit. */
final class ChecksumPattern extends GridPane {
  private static final int DIGITS = 4;
  private static final int BITS = 4;
  private static final int COLUMNS = 2 * BITS - 1;

  ChecksumPattern() {
    getStyleClass().add("checksum-pattern");
    setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    for (int i = 0; i < DIGITS * COLUMNS; i++) {
      add(new Region(), i % COLUMNS, i / COLUMNS);
    }
  }

  void show(String digits) {
    for (int i = 0; i < DIGITS * COLUMNS; i++) {
      int digit =
          Character.digit(digits.charAt(Math.max(0, digits.length() - DIGITS + i / COLUMNS)), 16);
      int bit = Math.abs(i % COLUMNS - (BITS - 1));
      getChildren().get(i).setVisible(((digit >> bit) & 1) == 1);
    }
  }
}
