package io.lifeboat.console.ui.pages.drills.course;

import static io.lifeboat.console.ui.kit.theme.Pixels.snap;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.training.drill.play.DrillHistory.Attempt;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.List;
import java.util.stream.Collectors;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.layout.Pane;
import javafx.scene.text.TextAlignment;

/** A bar chart of the trainee's recent scores, with the newest on the right. */
final class ProgressChart extends Pane {
  private static final int MAX_RESULTS = 30;
  private static final double HEIGHT = 84;
  private static final double LEFT = 40;
  private static final double PX = 12;

  private final I18n i18n;
  private final Appearance appearance;
  private final Canvas canvas = new Canvas();
  private List<Attempt> shown = List.of();

  ProgressChart(I18n i18n, Appearance appearance) {
    this.i18n = i18n;
    this.appearance = appearance;
    setId("drill-progress");
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    getChildren().add(canvas);
    setMinHeight(HEIGHT);
    setPrefHeight(HEIGHT);
    widthProperty().addListener((o, was, is) -> paint());
    appearance.themeProperty().addListener((o, was, is) -> paint());
    i18n.languageProperty().addListener((o, was, is) -> paint());
  }

  void show(List<Attempt> done) {
    shown = done.subList(Math.max(0, done.size() - MAX_RESULTS), done.size());
    paint();
  }

  private void paint() {
    canvas.setWidth(getWidth());
    canvas.setHeight(HEIGHT);
    Palette palette = appearance.theme().palette();
    GraphicsContext g = canvas.getGraphicsContext2D();
    g.setFill(palette.plot());
    g.fillRect(0, 0, getWidth(), HEIGHT);
    g.setFont(Fonts.of(PX));
    g.setTextBaseline(VPos.CENTER);
    g.setTextAlign(TextAlignment.RIGHT);
    double bottom = HEIGHT - 8;
    double top = 10;
    for (int percent : new int[] {0, 50, 100}) {
      double y = snap(bottom - (bottom - top) * percent / 100);
      g.setStroke(palette.faint());
      g.strokeLine(LEFT, y, getWidth() - 6, y);
      g.setFill(palette.muted());
      g.fillText(percent + " %", LEFT - 4, y);
    }
    double width = (getWidth() - LEFT - 10) / MAX_RESULTS;
    for (int i = 0; i < shown.size(); i++) {
      double height = (bottom - top) * shown.get(i).percent() / 100;
      g.setFill(shown.get(i).wasPassed() ? palette.line() : palette.faint());
      g.fillRect(
          LEFT + i * width + 2, bottom - height, Math.max(2, width - 4), Math.max(1, height));
    }
    if (shown.isEmpty()) {
      String none = i18n.text(DrillMsg.PROGRESS_NONE);
      g.setTextAlign(TextAlignment.CENTER);
      g.setFill(palette.muted());
      g.fillText(none, (LEFT + getWidth()) / 2, (top + bottom) / 2 - PX);
      setAccessibleText(none);
      return;
    }
    setAccessibleText(
        i18n.text(
            DrillMsg.PROGRESS_WORDS,
            shown.stream()
                .map(each ->
                    each.wasPassed()
                        ? describe(each.drill(), each.percent())
                        : i18n.text(
                            ResultMsg.END_NOT_PASSED, describe(each.drill(), each.percent())))
                .collect(Collectors.joining(", "))));
  }

  private static String describe(String drill, int percent) {
    return drill + " " + percent + " %";
  }
}
