package io.lifeboat.console.ui.pages.comparison;

import io.lifeboat.console.application.scenario.comparison.ComparisonMetric;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults.Column;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.Locale;
import javafx.css.PseudoClass;
import javafx.geometry.HPos;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;

/** A table with a row for each figure and a column for each cluster. A dash means not measured. */
final class FigureTable extends GridPane {
  private static final PseudoClass BREACH = PseudoClass.getPseudoClass("breach");
  private static final String NONE = "–";

  private final I18n i18n;

  FigureTable(I18n i18n) {
    this.i18n = i18n;
    setId("compare-table");
    getStyleClass().add("compare-table");
    setMinWidth(USE_PREF_SIZE);
  }

  void show(ComparisonResults results) {
    getChildren().clear();
    int line = 1;
    for (ComparisonMetric metric : results.figures()) {
      addRowHeader(i18n.text(metric.message()), line++);
    }
    addRowHeader(i18n.text(ComparisonMsg.CHECKS), line);
    for (int i = 0; i < results.columns().size(); i++) {
      column(results.columns().get(i), results.figures(), i + 1);
    }
  }

  private void addRowHeader(String text, int line) {
    Label label = Labels.line(text, "row-label");
    label.setMinWidth(USE_PREF_SIZE);
    add(label, 0, line);
  }

  private void column(Column column, List<ComparisonMetric> figures, int index) {
    Label name = Labels.line(column.name().replace("+", "+\u200b"), "column-head");
    name.setAccessibleText(column.name());
    name.setWrapText(true);
    GridPane.setHalignment(name, HPos.RIGHT);
    GridPane.setValignment(name, VPos.BOTTOM);
    add(name, index, 0);
    int line = 1;
    for (ComparisonMetric metric : figures) {
      Number value = column.figures().get(metric);
      String text = value == null ? NONE : i18n.text(ComparisonMsg.NUMBER, value);
      Label cell = addCell(column, metric.name(), i18n.text(metric.message()), text, index, line++);
      cell.pseudoClassStateChanged(
          BREACH, metric.isViolationCount() && value != null && value.doubleValue() > 0);
    }
    Label checks =
        addCell(
            column,
            "checks",
            i18n.text(ComparisonMsg.CHECKS),
            i18n.text(column.verdict()),
            index,
            line);
    checks.pseudoClassStateChanged(BREACH, column.verdict() == ComparisonMsg.VERDICT_BROKEN);
  }

  private Label addCell(Column column, String id, String what, String text, int index, int line) {
    Label label = new Label(text);
    label.setId("compare-" + id.toLowerCase(Locale.ROOT).replace('_', '-') + "-" + column.name());
    label.setMinWidth(USE_PREF_SIZE);
    label.setAccessibleRole(AccessibleRole.TEXT);
    label.setAccessibleText(
        i18n.text(
            ComparisonMsg.CELL,
            what,
            column.name(),
            text.equals(NONE) ? i18n.text(ComparisonMsg.CELL_NONE) : text));
    GridPane.setHalignment(label, HPos.RIGHT);
    add(label, index, line);
    return label;
  }
}
