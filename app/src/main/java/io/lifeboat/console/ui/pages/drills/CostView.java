package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.HarmMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Cost;
import io.lifeboat.console.application.training.drill.score.Harm;
import io.lifeboat.console.application.training.drill.score.Harms;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The harms of a play as bars, next to those of doing nothing and of a good play. */
final class CostView extends VBox {
  /** The longest bar leaves room for its name and its figure. */
  private static final double BAR_SHARE = 0.45;

  private static final double SHORTEST_BAR = 2;

  private final I18n i18n;
  private final Label note = Labels.wrapping("muted");
  private final GridPane columns = new GridPane();

  CostView(I18n i18n) {
    this.i18n = i18n;
    setId("debrief-cost");
    note.setId("debrief-cost-note");
    note.setAlignment(Pos.CENTER_RIGHT);
    columns.getStyleClass().add("harms");
    Label heading = Boxes.uncut(Labels.line(i18n.bind(HarmMsg.HEADING), "lesson-heading"));
    getChildren().addAll(Boxes.centredRow(12, heading, Boxes.stretched(note)), columns);
    for (int i = 0; i < Harms.SHOWN; i++) {
      ColumnConstraints equal = new ColumnConstraints();
      equal.setPercentWidth(100.0 / Harms.SHOWN);
      equal.setMinWidth(0);
      columns.getColumnConstraints().add(equal);
    }
  }

  void show(Cost cost) {
    Labels.showOrHide(note, i18n, cost.note());
    columns.getChildren().clear();
    for (int i = 0; i < cost.harms().size(); i++) {
      Harm harm = cost.harms().get(i);
      Text title =
          harm.isOwn()
              ? Text.of(DrillMsg.LESSON_LINE, harm.title(), Text.of(HarmMsg.OWN_MARK))
              : harm.title();
      Label name = Labels.withId(Labels.of(i18n.text(title), "harm-title"), "harm-" + i);
      Labels.setTroubled(name, harm.isOwn());
      columns.addColumn(i, name, createBars(harm, name.getId()));
    }
  }

  private GridPane createBars(Harm harm, String id) {
    GridPane bars = new GridPane();
    bars.getStyleClass().add("harm-bars");
    for (Harm.Amount amount : harm.amounts()) {
      Label play = Boxes.uncut(new Label(i18n.text(amount.play())));
      Label figure = Boxes.uncut(new Label(i18n.text(amount.text())));
      figure.setId(id + "-" + bars.getRowCount());
      figure.getStyleClass().add("harm-figure");
      figure.setAccessibleText(
          i18n.text(harm.title()) + ", " + play.getText() + ": " + figure.getText());
      Region bar = new Region();
      bar.getStyleClass().add("harm-bar");
      double share = BAR_SHARE / Harms.SHOWN * amount.value() / Math.max(1, harm.largest());
      bar.prefWidthProperty().bind(widthProperty().multiply(share).add(SHORTEST_BAR));
      HBox row = Boxes.centredRow(6, bar, figure);
      String style = !amount.isTrainee() ? "other" : harm.isOwn() ? "own" : "trainee";
      row.getStyleClass().add(style);
      play.getStyleClass().add(amount.isTrainee() ? "harm-figure" : "muted");
      bars.addRow(bars.getRowCount(), play, row);
    }
    return bars;
  }
}
