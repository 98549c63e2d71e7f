package io.lifeboat.console.ui.data;

import io.lifeboat.console.application.training.lab.ExperimentResult;
import io.lifeboat.console.ui.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.i18n.I18n;
import java.util.Locale;
import javafx.css.PseudoClass;
import javafx.geometry.HPos;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Shows a row for each algorithm, with its measured and theoretical miss rates and its cost. */
final class LabResultsView extends VBox {
  private static final PseudoClass MISSES = PseudoClass.getPseudoClass("misses");
  private static final double SMALL = 1e-4;

  private final I18n i18n;
  private final Label heading = new Label();
  private final GridPane grid = new GridPane();

  LabResultsView(I18n i18n) {
    this.i18n = i18n;
    heading.setId("lab-result");
    heading.getStyleClass().add("panel-heading");
    heading.setWrapText(true);
    heading.setMinHeight(Region.USE_PREF_SIZE);
    grid.setId("lab-table");
    grid.getStyleClass().add("lab-table");
    getChildren().addAll(heading, grid);
  }

  void show(ExperimentResult answer) {
    heading.setText(i18n.text(DetectionPanelMsg.LAB_RESULT, answer.counted(), answer.bytes()));
    grid.getChildren().clear();
    addColumnHeader(0, DetectionPanelMsg.LAB_ALGORITHM, false);
    addColumnHeader(1, DetectionPanelMsg.LAB_BITS, true);
    addColumnHeader(2, DetectionPanelMsg.LAB_MISSED, true);
    addColumnHeader(3, DetectionPanelMsg.LAB_RATE, true);
    addColumnHeader(4, DetectionPanelMsg.LAB_THEORY, true);
    addColumnHeader(5, DetectionPanelMsg.LAB_SPEED, true);
    addColumnHeader(6, DetectionPanelMsg.LAB_GROUND, false);
    int line = 1;
    for (ExperimentResult.Row row : answer.rows()) {
      Label missed = addValueLabel(i18n.number((double) row.missed(), 0), line, 2);
      missed.setId("lab-missed-" + row.id());
      missed.pseudoClassStateChanged(MISSES, row.missed() > 0);
      Label name = new Label(i18n.text(row.name()));
      name.pseudoClassStateChanged(MISSES, row.missed() > 0);
      name.setMinWidth(Region.USE_PREF_SIZE);
      grid.add(name, 0, line);
      addValueLabel(i18n.number(row.bits(), 0), line, 1);
      addValueLabel(formatRate(row.rate()), line, 3);
      addValueLabel(formatRate(row.theory()), line, 4);
      addValueLabel(i18n.number(row.gbPerSecond(), 2), line, 5);
      Label ground = new Label(i18n.text(row.source()));
      ground.getStyleClass().add("muted");
      ground.setWrapText(true);
      ground.setMinHeight(Region.USE_PREF_SIZE);
      grid.add(ground, 6, line);
      line++;
    }
  }

  private void addColumnHeader(int column, DetectionPanelMsg key, boolean figures) {
    Label label = new Label(i18n.text(key));
    label.getStyleClass().add("column-head");
    label.setMinWidth(Region.USE_PREF_SIZE);
    GridPane.setHalignment(label, figures ? HPos.RIGHT : HPos.LEFT);
    grid.add(label, column, 0);
  }

  private Label addValueLabel(String words, int line, int column) {
    Label label = new Label(words);
    label.setMinWidth(Region.USE_PREF_SIZE);
    GridPane.setHalignment(label, HPos.RIGHT);
    grid.add(label, column, line);
    return label;
  }

  /** Formats a percentage. Tiny values use a power of ten, and a missing value is "?". */
  private String formatRate(@Nullable Double rate) {
    if (rate == null) {
      return "?";
    }
    if (rate == 0) {
      return "0";
    }
    return rate < SMALL
        ? String.format(Locale.ROOT, "%.1e", rate)
        : i18n.number(rate * 100, rate < 0.1 ? 3 : 1) + " %";
  }
}
