package io.lifeboat.console.ui.dock.clients;

import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.timeline.AxisScale;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.control.HoverCard;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import io.lifeboat.console.ui.kit.theme.Themes;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/** What clients got, in the last minutes or in a finished run. */
public final class ClientsChart extends Region {
  private static final int MAX_TICKS = 6;

  private final I18n i18n;
  private final Appearance appearance;
  private final Canvas canvas = new Canvas();
  private final HoverCard card = new HoverCard();
  private @Nullable Content content;
  private @Nullable ServicePlot plot;

  /**
   * What the chart shows.
   *
   * @param run the name of a finished run; null if the chart ends now
   */
  private record Content(ServiceHistory history, double scale, @Nullable String run) {}

  public ClientsChart(String id, I18n i18n, Appearance appearance) {
    this.i18n = i18n;
    this.appearance = appearance;
    setId(id);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    getChildren().add(canvas);
    canvas.setOnMouseMoved(this::explain);
    canvas.setOnMouseExited(e -> card.hide());
    sceneProperty().addListener((o, was, is) -> card.hide());
    i18n.languageProperty().addListener((o, was, is) -> paint());
    appearance.themeProperty().addListener((o, was, is) -> paint());
    appearance.textScaleProperty().addListener((o, was, is) -> paint());
  }

  /** Shows a time that ends now. */
  public void showRecent(ServiceHistory history) {
    show(new Content(history, history.scale(), null));
  }

  /** Shows a finished run under its name, on a scale that it may share with others. */
  public void showRun(String name, ServiceHistory history, double scale) {
    show(new Content(history, scale, name));
  }

  /** Paints only if a bar or a mark has changed, which in a calm cluster is once a second. */
  private void show(Content next) {
    if (!next.equals(content)) {
      content = next;
      paint();
    }
  }

  /** The canvas follows the chart's size, so it must not decide it. */
  @Override
  protected double computePrefWidth(double height) {
    return 0;
  }

  @Override
  protected double computePrefHeight(double width) {
    return 0;
  }

  @Override
  protected void layoutChildren() {
    canvas.relocate(snappedLeftInset(), snappedTopInset());
    if (Canvases.resize(
        canvas,
        Math.max(0, getWidth() - snappedLeftInset() - snappedRightInset()),
        Math.max(0, getHeight() - snappedTopInset() - snappedBottomInset()))) {
      paint();
    }
  }

  private void explain(MouseEvent e) {
    String text = plot == null ? "" : plot.describeAt(e.getX(), e.getY());
    setAccessibleHelp(text);
    if (text.isEmpty()) {
      card.hide();
    } else {
      card.show(this, e.getScreenX() + 14, e.getScreenY() + 16, text);
    }
  }

  private void paint() {
    GraphicsContext g = canvas.getGraphicsContext2D();
    g.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
    plot = null;
    Content shown = content;
    if (shown == null) {
      return;
    }
    double em = 0.86 * Themes.textPx(appearance.textScale());
    Font font = Fonts.of(em);
    double row = ServicePlot.rowHeight(font);
    double left = Math.rint(5 * em);
    double right = Math.max(left + 1, Math.floor(canvas.getWidth()));
    double height = Math.floor(canvas.getHeight());
    ServiceHistory history = shown.history;
    long span = history.toMicros() - history.fromMicros();
    Palette palette = appearance.theme().palette();
    int wordRows = shown.run != null || height > 11 * row ? 2 : 1;
    ServicePlot next =
        new ServicePlot(
            history,
            shown.scale,
            at -> left + (right - left) * (at - history.fromMicros()) / span,
            wordRows,
            i18n,
            palette,
            font);
    String run = shown.run;
    setAccessibleText(run == null ? next.describeAll() : run + "\n" + next.describeAll());
    // The words keep their line without marks, so that the first mark does not move the bars.
    double words = height - Math.max(row, next.wordsHeight());
    double times = words - row / 2;
    double top = run == null ? 0 : row + 2;
    double bottom = words - row - ServicePlot.FOOT;
    if (right < 3 * left || bottom - top < 2 * em) {
      return;
    }
    next.draw(g, top, bottom);
    next.drawWords(g, words);
    Canvases.setTextStyle(g, font, palette.muted(), TextAlignment.CENTER, VPos.CENTER);
    if (run == null) {
      String now = i18n.text(ClientsMsg.NOW);
      g.fillText(i18n.text(ClientsMsg.AGO, span / 1_000_000), left, times);
      g.setTextAlign(TextAlignment.RIGHT);
      g.fillText(now, right, times);
      next.drawLegend(g, left + 2.5 * em, right - Fonts.width(now, font) - 1.5 * em, times);
    } else {
      drawTicks(g, span / 1e6, left, right, times);
      Font bold = Fonts.bold(Themes.textPx(appearance.textScale()));
      Canvases.setTextStyle(g, bold, palette.text(), TextAlignment.LEFT, VPos.CENTER);
      g.fillText(run, 0, row / 2);
      next.drawLegend(g, Fonts.width(run, bold) + em, right, row / 2);
    }
    plot = next;
  }

  private void drawTicks(GraphicsContext g, double seconds, double left, double right, double y) {
    double step = Math.max(1, AxisScale.roundUp(seconds / MAX_TICKS));
    for (int tick = 0; tick * step <= seconds; tick++) {
      String label = i18n.text(ClientsMsg.TICK, tick * step);
      double x = left + (right - left) * tick * step / seconds;
      g.fillText(label, Math.min(x, right - Fonts.width(label, g.getFont()) / 2), y);
    }
  }
}
