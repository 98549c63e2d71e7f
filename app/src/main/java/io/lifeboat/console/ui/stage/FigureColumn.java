package io.lifeboat.console.ui.stage;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.DemoMetrics;
import io.lifeboat.console.application.training.demo.TalkFigures;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.PresentMsg;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Themes;
import io.lifeboat.console.ui.pages.data.log.LogTailsView;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The large figures and the ends of the logs, next to the picture on the stage. */
final class FigureColumn extends VBox {
  /** In a lower stage than this, in units of the text size, the figures are smaller. */
  private static final double LOW_EMS = 38;

  private static final PseudoClass LOW = PseudoClass.getPseudoClass("low");

  private final I18n i18n;
  private final Label newCluster = Labels.wrapping("new-cluster");
  private final StageFigure unserved;
  private final StageFigure written;
  private final StageFigure lost;
  private final LogTailsView logs;

  FigureColumn(I18n i18n, Appearance appearance) {
    this.i18n = i18n;
    setId("stage-figures");
    newCluster.setId("stage-new-cluster");
    unserved = new StageFigure("stage-unserved", i18n);
    written = new StageFigure("stage-written", i18n);
    lost = new StageFigure("stage-lost", i18n);
    logs = new LogTailsView("stage-logs", /* hasLegend= */ false, i18n, appearance);
    getChildren().addAll(newCluster, unserved, written, lost, logs);
    setMinHeight(0);
    heightProperty()
        .subscribe(height ->
            pseudoClassStateChanged(
                LOW, height.doubleValue() < LOW_EMS * Themes.textPx(appearance.textScale())));
  }

  /**
   * @param earlier what the talk has measured before this cluster, or null on its first one
   */
  void show(DemoMetrics figures, @Nullable TalkFigures earlier, ConsoleState state) {
    Labels.showOrHide(newCluster, i18n, earlier == null ? null : describe(earlier));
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

  private static Text describe(TalkFigures earlier) {
    return earlier.isChecked() || earlier.lost() > 0
        ? Text.of(PresentMsg.FIGURES_EARLIER, earlier.written(), earlier.lost())
        : Text.of(PresentMsg.FIGURES_EARLIER_UNCHECKED, earlier.written());
  }
}
