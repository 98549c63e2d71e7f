package io.lifeboat.console.ui.classroom;

import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.training.classroom.ClassFormatter;
import io.lifeboat.console.application.training.classroom.ClassRow;
import io.lifeboat.console.application.training.classroom.Roster;
import io.lifeboat.console.application.training.classroom.TraineeProgress;
import io.lifeboat.console.ui.control.Labels;
import io.lifeboat.console.ui.drill.DrillPanel;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.jspecify.annotations.Nullable;

/** A row for each trainee. */
final class RosterTable extends TableView<RosterTable.Line> {
  /** The trainees' clocks tick at different moments, and each change would redraw the table. */
  private static final long REDRAW_NANOS = 1_000_000_000;

  private final I18n i18n;
  private long drawnNanos;

  /** The columns, with their preferred widths. */
  private enum Column {
    NAME(ClassMsg.COLUMN_NAME, 130),
    STATE(ClassMsg.COLUMN_STATE, 160),
    STUCK(ClassMsg.COLUMN_STUCK, 120),
    TIME(ClassMsg.COLUMN_TIME, 60),
    SCORE(ClassMsg.COLUMN_SCORE, 85),
    HINTS(ClassMsg.COLUMN_HINTS, 60),
    TASK(ClassMsg.COLUMN_TASK, 300);

    private final ClassMsg title;
    private final double width;

    Column(ClassMsg title, double width) {
      this.title = title;
      this.width = width;
    }
  }

  /** The texts of one seat. */
  static final class Line {
    private final Map<Column, StringProperty> cells = new EnumMap<>(Column.class);
    private ClassRow row;

    private Line(ClassRow row) {
      this.row = row;
    }

    private StringProperty cell(Column column) {
      return cells.computeIfAbsent(column, any -> new SimpleStringProperty(""));
    }
  }

  RosterTable(I18n i18n) {
    this.i18n = i18n;
    setId("class-table");
    getStyleClass().add("dense");
    setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
    setPlaceholder(Labels.bound(i18n.bind(ClassMsg.EMPTY), "empty-words"));
    accessibleTextProperty().bind(i18n.bind(ClassMsg.PAGE));
    for (Column each : Column.values()) {
      TableColumn<Line, String> column = new TableColumn<>();
      column.textProperty().bind(i18n.bind(each.title));
      column.setPrefWidth(each.width);
      column.setSortable(false);
      column.setReorderable(false);
      column.setCellValueFactory(line -> line.getValue().cell(each));
      if (each == Column.STUCK) {
        column.getStyleClass().add("class-stuck");
      }
      getColumns().add(column);
    }
  }

  /** The selected trainee, or null. */
  @Nullable ClassRow selectedRow() {
    Line line = getSelectionModel().getSelectedItem();
    return line == null ? null : line.row;
  }

  void show(List<ClassRow> rows, Roster.@Nullable Round round) {
    long now = System.nanoTime();
    if (rows.size() == getItems().size() && now - drawnNanos < REDRAW_NANOS) {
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
      for (Column column : Column.values()) {
        String text = text(column, line.row, round).orElse("");
        if (!text.equals(line.cell(column).get())) {
          line.cell(column).set(text);
        }
      }
    }
  }

  private Optional<String> text(Column column, ClassRow row, Roster.@Nullable Round round) {
    Optional<TraineeProgress> started =
        Optional.ofNullable(row.progress()).filter(progress -> progress.of() > 0);
    return switch (column) {
      case NAME -> Optional.of(row.name());
      case STATE -> Optional.of(i18n.text(ClassFormatter.state(row)));
      case STUCK -> ClassFormatter.stuck(row).map(i18n::text);
      case TIME -> started.map(progress -> DrillPanel.formatTime(progress.seconds() * 1_000_000L));
      case SCORE -> ClassFormatter.score(row).map(i18n::text);
      case HINTS -> started.map(progress -> String.valueOf(progress.hints()));
      case TASK ->
          Optional.ofNullable(round)
              .flatMap(now -> ClassFormatter.task(row, now.drill()))
              .map(words -> words.in(i18n.language()));
    };
  }
}
