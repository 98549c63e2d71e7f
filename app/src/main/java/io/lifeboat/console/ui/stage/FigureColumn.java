package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.demo.DemoMetrics;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Themes;
import io.lifeboat.console.ui.pages.data.log.LogTailsView;
import javafx.css.PseudoClass;
import javafx.scene.layout.VBox;

/** The large figures and the ends of the logs, next to the picture on the stage. */
final class FigureColumn extends VBox {
  /** In a lower stage than this, in units of the text size, the figures are smaller. */
  private static final double LOW_EMS = 38;

  private static final PseudoClass LOW = PseudoClass.getPseudoClass("low");

  private final StageFigure unserved;
  private final StageFigure written;
  private final StageFigure lost;
  private final LogTailsView logs;

  FigureColumn(I18n i18n, Appearance appearance) {
    setId("stage-figures");
    unserved = new StageFigure("stage-unserved", i18n);
    written = new StageFigure("stage-written", i18n);
    lost = new StageFigure("stage-lost", i18n);
    logs = new LogTailsView("stage-logs", i18n, appearance);
    getChildren().addAll(unserved, written, lost, logs);
    setMinHeight(0);
    heightProperty()
        .subscribe(
            height ->
                pseudoClassStateChanged(
                    LOW, height.doubleValue() < LOW_EMS * Themes.textPx(appearance.textScale())));
  }

  void show(DemoMetrics figures, ConsoleState state) {
    PresentMsg over =
        figures.unservedMicros() == null
            ? PresentMsg.FIGURE_UNSERVED
            : PresentMsg.FIGURE_UNSERVED_LAST;
    unserved.showTime(
        figures.unservedMicros(), figures.isOngoing() ? PresentMsg.FIGURE_UNSERVED_SO_FAR : over);
    unserved.setTroubled(figures.isOngoing());
    written.showWritten(figures.writes());
    lost.showLost(figures.writes());
    logs.show(state);
  }
}
