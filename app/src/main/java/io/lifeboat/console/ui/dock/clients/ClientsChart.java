package io.lifeboat.console.ui.dock.clients;

import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.timeline.AxisScale;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import io.lifeboat.console.ui.kit.theme.Themes;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/** What clients got, in the last minutes or in a finished run. */
public final class ClientsChart extends ChartCanvas {
  private static final int MAX_TICKS = 6;

  private @Nullable Content content;
  private @Nullable ServicePlot plot;

  /**
   * What the chart shows.
   *
   * @param run the name of a finished run; null if the chart ends now
   */
  private record Content(ServiceHistory history, double scale, @Nullable String run) {}

  public ClientsChart(String id, I18n i18n, Appearance appearance) {
    super(id, i18n, appearance);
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
      repaint();
    }
  }

  @Override
  String describeAt(double x, double y) {
    return plot == null ? "" : plot.describeAt(x, y);
  }

  @Override
  void paint(GraphicsContext g, double width, double height) {
    plot = null;
    Content shown = content;
    if (shown == null) {
      return;
    }
    double em = 0.86 * Themes.textPx(appearance.textScale());
    Font font = Fonts.of(em);
    double row = ServicePlot.rowHeight(font);
    double left = Math.rint(5 * em);
    double right = Math.max(left + 1, width);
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
