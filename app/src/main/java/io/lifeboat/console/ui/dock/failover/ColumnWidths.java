package io.lifeboat.console.ui.dock.failover;

import io.lifeboat.console.ui.kit.theme.Fonts;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.TableColumn;
import javafx.scene.text.Font;

/**
 * Column widths of the failover table. Figures get the room they need, bars take the rest, and the
 * cause may be truncated.
 *
 * @param least the minimum widths, in pixels
 * @param wanted the preferred widths
 */
record ColumnWidths(List<Double> least, List<Double> wanted) {
  static final ColumnWidths NONE = new ColumnWidths(List.of(), List.of());

  private static final int CAUSE = 2;
  private static final double WIDEST = 4_000;

  /** The relative font size of the header, as in the style sheet. */
  private static final double HEAD = 0.92;

  /** Horizontal padding, relative to the font size. */
  private static final double PADDING = 1.3;

  ColumnWidths {
    least = List.copyOf(least);
    wanted = List.copyOf(wanted);
  }

  /**
   * Computes the widths for these texts.
   *
   * @param px the size of normal text
   */
  static ColumnWidths of(List<String> head, List<List<String>> rows, double px) {
    Font normal = Fonts.of(px);
    Font small = Fonts.of(px * HEAD);
    List<Double> least = new ArrayList<>();
    List<Double> wanted = new ArrayList<>();
    for (int column = 0; column < head.size(); column++) {
      double name = Fonts.width(head.get(column), small);
      double words = name;
      for (List<String> row : rows) {
        words = Math.max(words, Fonts.width(normalizeDigits(row.get(column)), normal));
      }
      boolean isBar = column == FailoverFormatter.BAR;
      double needed =
          isBar
              ? Math.max(name, px * 4)
              : column == CAUSE ? Math.min(words, Math.max(name, px * 5)) : words;
      least.add(Math.ceil(needed + px * PADDING));
      wanted.add(Math.ceil((isBar ? px * 7 : words) + px * PADDING));
    }
    return new ColumnWidths(least, wanted);
  }

  /** Measures every digit as a zero, so that a changing figure does not resize its column. */
  private static String normalizeDigits(String text) {
    return text.replaceAll("[0-9]", "0");
  }

  void apply(List<? extends TableColumn<?, ?>> columns) {
    for (int i = 0; i < columns.size(); i++) {
      TableColumn<?, ?> column = columns.get(i);
      double max = i == FailoverFormatter.BAR ? WIDEST : wanted.get(i) * 1.9;
      column.setMaxWidth(WIDEST);
      column.setMinWidth(least.get(i));
      column.setPrefWidth(wanted.get(i));
      column.setMaxWidth(max);
    }
  }
}
