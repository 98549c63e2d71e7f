package io.lifeboat.console.application.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A table of an {@link HtmlPage}. A style is a class of the style sheet, or empty. */
public final class HtmlTable {
  private final List<Cell> columns = new ArrayList<>();
  private final List<Row> rows = new ArrayList<>();
  private final IntFunction<String> columnStyle;

  /** A text with its style. */
  public record Cell(String style, Object text) {}

  record Row(String style, List<Cell> cells) {}

  /**
   * @param columnStyle by the number of the column, from 0
   */
  public HtmlTable(IntFunction<String> columnStyle, Object... heads) {
    this.columnStyle = columnStyle;
    columns.addAll(cells(heads));
  }

  /** Adds a row. A text has the style of its column, unless it is a {@link Cell}. */
  public void addRow(String style, Object... texts) {
    rows.add(new Row(style, cells(texts)));
  }

  private List<Cell> cells(Object... texts) {
    return IntStream.range(0, texts.length)
        .mapToObj(
            i -> texts[i] instanceof Cell cell ? cell : new Cell(columnStyle.apply(i), texts[i]))
        .toList();
  }

  public List<Cell> columns() {
    return columns;
  }

  public List<Row> rows() {
    return rows;
  }

  public boolean hasHead() {
    return !columns.isEmpty();
  }
}
