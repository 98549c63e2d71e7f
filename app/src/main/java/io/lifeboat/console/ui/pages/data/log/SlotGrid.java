package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.model.SlotRow;
import io.lifeboat.cluster.model.SlotState;
import io.lifeboat.console.application.text.PaxosMsg;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.HPos;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/**
 * Rows of slots with one column for each slot number. Cells are reused, so new slots need no
 * layout.
 */
final class SlotGrid extends GridPane {
  static final int COLUMNS = 40;
  private static final int NUMBER_EVERY = 8;
  private static final Map<SlotState, PseudoClass> STYLES =
      Map.of(
          SlotState.DECIDED,
          PseudoClass.getPseudoClass("decided"),
          SlotState.NO_OP,
          PseudoClass.getPseudoClass("no-op"),
          SlotState.ACCEPTED,
          PseudoClass.getPseudoClass("accepted"),
          SlotState.HOLE,
          PseudoClass.getPseudoClass("hole"));

  private final I18n i18n;
  private final List<Label> numbers = new ArrayList<>();
  private final List<Line> lines = new ArrayList<>();

  /** A row and its heading. */
  record NamedRow(String name, SlotRow row) {}

  private record Line(Label name, List<Region> cells) {}

  SlotGrid(String id, I18n i18n) {
    this.i18n = i18n;
    setId(id);
    getStyleClass().add("slot-grid");
    getColumnConstraints().add(new ColumnConstraints());
    for (int column = 0; column < COLUMNS; column++) {
      getColumnConstraints()
          .add(new ColumnConstraints(4, 4, Double.MAX_VALUE, Priority.ALWAYS, HPos.LEFT, true));
      if (column % NUMBER_EVERY == 0) {
        Label number = Labels.plain("muted");
        numbers.add(number);
        add(number, column + 1, 0, NUMBER_EVERY, 1);
      }
    }
  }

  static Region cell(@Nullable SlotState state) {
    Region cell = new Region();
    cell.getStyleClass().add("slot");
    applyStyle(cell, state);
    return cell;
  }

  private static void applyStyle(Region cell, @Nullable SlotState state) {
    STYLES.forEach((each, style) -> cell.pseudoClassStateChanged(style, each == state));
  }

  /** Shows the rows from this slot on. */
  void show(List<NamedRow> rows, long first) {
    for (int i = 0; i < numbers.size(); i++) {
      numbers.get(i).setText(Long.toString(first + (long) i * NUMBER_EVERY));
    }
    while (lines.size() > rows.size()) {
      Line gone = lines.removeLast();
      getChildren().remove(gone.name());
      getChildren().removeAll(gone.cells());
    }
    while (lines.size() < rows.size()) {
      addLine();
    }
    for (int i = 0; i < rows.size(); i++) {
      show(lines.get(i), rows.get(i), first);
    }
  }

  private void show(Line line, NamedRow named, long first) {
    SlotRow row = named.row();
    line.name().setText(named.name());
    line.name()
        .setAccessibleText(
            i18n.text(
                PaxosMsg.ROW,
                named.name(),
                row.first(),
                row.last(),
                row.count(SlotState.ACCEPTED),
                row.count(SlotState.HOLE),
                row.count(SlotState.NO_OP)));
    for (int column = 0; column < COLUMNS; column++) {
      applyStyle(line.cells().get(column), row.at(first + column));
    }
  }

  private void addLine() {
    Line line = new Line(new Label(), Stream.generate(() -> cell(null)).limit(COLUMNS).toList());
    line.name().getStyleClass().add("slot-name");
    lines.add(line);
    addRow(lines.size(), line.name());
    addRow(lines.size(), line.cells().toArray(Region[]::new));
  }
}
