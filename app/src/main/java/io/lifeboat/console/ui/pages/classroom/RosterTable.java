package io.lifeboat.console.ui.pages.classroom;

import io.lifeboat.console.application.classroom.ClassRow;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.Tables;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.text.Font;

/** A row for each trainee. Several rows can be selected. */
final class RosterTable extends TableView<RosterTable.Line> {
  /** The trainees' clocks tick at different moments, and each change would redraw the table. */
  private static final long REDRAW_NANOS = 1_000_000_000;

  private final Label empty = Labels.wrapping("empty-words");

  private final ObservableValue<Font> font;
  private List<Column> columns = List.of();
  private long drawnNanos;

  /**
   * One column.
   *
   * @param width the preferred one
   * @param style the style class of its cells
   */
  record Column(
      String title, double width, String style, Function<ClassRow, Optional<String>> text) {}

  /** The texts of one seat. */
  static final class Line {
    private final Map<Integer, StringProperty> cells = new HashMap<>();
    private ClassRow row;

    private Line(ClassRow row) {
      this.row = row;
    }

    private StringProperty cell(int column) {
      return cells.computeIfAbsent(column, any -> new SimpleStringProperty(""));
    }
  }

  /**
   * @param font that of normal text next to the table
   * @param open called with the row that is double-clicked, or on which Enter is pressed
   */
  RosterTable(String id, I18n i18n, ObservableValue<Font> font, Consumer<ClassRow> open) {
    this.font = font;
    setId(id);
    getStyleClass().addAll("dense", "class-table");
    setMinHeight(100);
    setPrefHeight(100);
    getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
    setPlaceholder(empty);
    accessibleTextProperty().bind(i18n.bind(ClassMsg.PAGE));
    Inputs.setOnOpen(this, () -> selectedRows().stream().findFirst().ifPresent(open));
  }

  void setEmptyText(String text) {
    empty.setText(text);
  }

  List<ClassRow> selectedRows() {
    return getSelectionModel().getSelectedItems().stream().map(line -> line.row).toList();
  }

  void show(List<ClassRow> rows, List<Column> wanted) {
    long now = System.nanoTime();
    boolean sameColumns = titles(wanted).equals(titles(columns));
    columns = wanted;
    if (!sameColumns) {
      getColumns().setAll(IntStream.range(0, wanted.size()).mapToObj(this::createColumn).toList());
    } else if (rows.size() == getItems().size() && now - drawnNanos < REDRAW_NANOS) {
      return;
    }
    drawnNanos = now;
    getItems().remove(Math.min(rows.size(), getItems().size()), getItems().size());
    for (int i = 0; i < rows.size(); i++) {
      if (i == getItems().size()) {
        getItems().add(new Line(rows.get(i)));
      }
      Line line = getItems().get(i);
      line.row = rows.get(i);
      for (int column = 0; column < columns.size(); column++) {
        String text = columns.get(column).text().apply(line.row).orElse("");
        if (!text.equals(line.cell(column).get())) {
          line.cell(column).set(text);
        }
      }
    }
  }

  private static List<String> titles(List<Column> columns) {
    return columns.stream().map(Column::title).toList();
  }

  private TableColumn<Line, String> createColumn(int index) {
    Column wanted = columns.get(index);
    TableColumn<Line, String> column = new TableColumn<>(wanted.title());
    column.setPrefWidth(wanted.width());
    Tables.keepHeadingWhole(column, font);
    column.setSortable(false);
    column.setReorderable(false);
    column.setCellValueFactory(line -> line.getValue().cell(index));
    column.getStyleClass().add(wanted.style());
    return column;
  }
}
