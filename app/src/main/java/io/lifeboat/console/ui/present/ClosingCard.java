package io.lifeboat.console.ui.present;

import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoMetrics;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.PresentMsg;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/** The figures of a demonstration that has run to its end. It stays until the speaker leaves. */
final class ClosingCard extends VBox {
  private final I18n i18n;

  ClosingCard(I18n i18n) {
    this.i18n = i18n;
    setId("closing-card");
    setVisible(false);
  }

  void show(Demo demo, DemoMetrics figures) {
    Label title = new Label(demo.title().in(i18n.language()));
    title.setId("closing-title");
    title.setWrapText(true);
    StageFigure failovers = new StageFigure("closing-failovers", i18n);
    failovers.showCount(
        figures.failovers(), Text.of(PresentMsg.FIGURE_FAILOVERS, figures.failovers()));
    StageFigure longest = new StageFigure("closing-longest", i18n);
    longest.showTime(figures.longestMicros(), PresentMsg.FIGURE_LONGEST);
    StageFigure written = new StageFigure("closing-written", i18n);
    written.showWritten(figures.writes());
    StageFigure lost = new StageFigure("closing-lost", i18n);
    lost.showLost(figures.writes());
    GridPane grid = new GridPane();
    grid.getStyleClass().add("closing-figures");
    grid.addRow(0, failovers, longest);
    grid.addRow(1, written, lost);
    Label line = new Label(i18n.text(PresentMsg.CLOSING_LINE));
    line.getStyleClass().add("muted");
    getChildren().setAll(title, grid, line);
    setVisible(true);
  }
}
