package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;

/** A small table of live texts. A cell's id is that of the table, its row and its column. */
public final class TextTable extends GridPane {
  private final List<List<Label>> cells = new ArrayList<>();

  public TextTable(String id, I18n i18n, MessageKey... heads) {
    setId(id);
    getStyleClass().add("kit-table");
    for (MessageKey head : heads) {
      addRow(0, Labels.bound(i18n.bind(head), "column-head"));
    }
  }

  /** A table without rows is hidden. */
  public void show(List<List<String>> rows) {
    Labels.setShown(this, !rows.isEmpty());
    while (cells.size() > rows.size()) {
      getChildren().removeAll(cells.removeLast());
    }
    for (int row = 0; row < rows.size(); row++) {
      List<String> texts = rows.get(row);
      if (row == cells.size()) {
        addCells(texts.size());
      }
      for (int column = 0; column < texts.size(); column++) {
        cells.get(row).get(column).setText(texts.get(column));
      }
    }
  }

  private void addCells(int columns) {
    List<Label> row = new ArrayList<>();
    for (int column = 0; column < columns; column++) {
      Label cell = Labels.wrapping();
      cell.setId(getId() + "-" + cells.size() + "-" + column);
      add(cell, column, cells.size() + 1);
      row.add(cell);
    }
    cells.add(row);
  }
}
