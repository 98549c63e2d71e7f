package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.ui.kit.theme.Fonts;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.TableColumn;
import javafx.scene.text.Font;

/** Helpers for tables. */
public final class Tables {
  private static final double PADDING_EMS = 1.5;

  private Tables() {}

  /**
   * Keeps a column at least as wide as its heading, in each language and text size.
   *
   * @param font that of normal text next to the table
   */
  public static void keepHeadingWhole(TableColumn<?, ?> column, ObservableValue<Font> font) {
    column
        .minWidthProperty()
        .bind(
            Bindings.createDoubleBinding(
                () -> {
                  double px = font.getValue().getSize();
                  return Fonts.width(column.getText(), Fonts.bold(px)) + PADDING_EMS * px;
                },
                column.textProperty(),
                font));
  }
}
