package io.lifeboat.console.ui.pages.drills;

import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.dock.clients.ServicePlot;
import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.control.HoverCard;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.function.LongUnaryOperator;
import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/** Draws what the clients got in one play, with the operator's commands. */
final class PlayCanvas extends Pane {
  private static final double LABELS = 64;
  private static final double EDGE = 14;
  private static final double HEADING = 18;
  private static final double HEADING_WIDTH = 320;
  private static final double BARS_BOTTOM = 88;
  private static final double FONT_PX = 11.2;
  private static final int WORD_ROWS = 8;

  private final I18n i18n;
  private final Appearance appearance;
  private final Canvas canvas = new Canvas();
  private final HoverCard card = new HoverCard();
  private @Nullable Chart shown;
  private @Nullable ServicePlot plot;

  /**
   * One play. Charts with the same length and scale can be compared.
   *
   * @param clock turns a time of the history into one on the drill's clock
   * @param scale the rate at the upper edge
   */
  record Chart(
      Text heading,
      ServiceHistory history,
      LongUnaryOperator clock,
      long lengthMicros,
      double scale) {}

  PlayCanvas(String id, I18n i18n, Appearance appearance) {
    this.i18n = i18n;
    this.appearance = appearance;
    setId(id);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setFocusTraversable(true);
    getStyleClass().add("debrief-picture");
    getChildren().add(canvas);
    widthProperty().subscribe(this::paint);
    appearance.themeProperty().addListener((_, _, _) -> paint());
    appearance.textScaleProperty().addListener((_, _, _) -> paint());
    setOnMouseMoved(this::showHoverText);
    setOnMouseExited(_ -> card.hide());
  }

  void show(Chart chart) {
    shown = chart;
    paint();
  }

  /** The words of the marks wrap, so the height depends on the width. */
  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computePrefHeight(double width) {
    return shown == null ? 0 : height(plot(shown, width < 0 ? getWidth() : width));
  }

  @Override
  protected double computeMinHeight(double width) {
    return computePrefHeight(width);
  }

  private double scaled(double pixels) {
    return pixels * appearance.textScale();
  }

  private DrillAxis axis(Chart chart, double width) {
    return new DrillAxis(scaled(LABELS), width - EDGE, chart.lengthMicros());
  }

  private ServicePlot plot(Chart chart, double width) {
    DrillAxis axis = axis(chart, width);
    return new ServicePlot(
        chart.history(),
        chart.scale(),
        at -> axis.x(chart.clock().applyAsLong(at)),
        WORD_ROWS,
        i18n,
        appearance.theme().palette(),
        Fonts.of(scaled(FONT_PX)));
  }

  private double wordsTop() {
    return scaled(BARS_BOTTOM + DrillAxis.HEIGHT) + ServicePlot.FOOT;
  }

  private double height(ServicePlot clients) {
    return Math.ceil(wordsTop() + clients.wordsHeight());
  }

  private void paint() {
    requestLayout();
    Chart chart = shown;
    if (chart == null || getWidth() <= scaled(HEADING_WIDTH)) {
      return;
    }
    ServicePlot clients = plot(chart, getWidth());
    plot = clients;
    canvas.setWidth(getWidth());
    canvas.setHeight(height(clients));
    Palette palette = appearance.theme().palette();
    GraphicsContext g = canvas.getGraphicsContext2D();
    g.setFill(palette.plot());
    g.fillRect(0, 0, canvas.getWidth(), canvas.getHeight());
    Canvases.setTextStyle(
        g, Fonts.bold(scaled(FONT_PX)), palette.text(), TextAlignment.LEFT, VPos.CENTER);
    g.fillText(i18n.text(chart.heading()), 0, scaled(HEADING) / 2);
    g.setFont(Fonts.of(scaled(FONT_PX)));
    clients.draw(g, scaled(HEADING), scaled(BARS_BOTTOM));
    clients.drawLegend(g, scaled(HEADING_WIDTH), getWidth() - EDGE, scaled(HEADING) / 2);
    clients.drawWords(g, wordsTop());
    double foot = scaled(BARS_BOTTOM) + ServicePlot.FOOT;
    axis(chart, getWidth()).draw(g, palette, foot, foot);
    setAccessibleText(i18n.text(chart.heading()) + "\n" + clients.describeAll());
  }

  private void showHoverText(MouseEvent pointer) {
    String words = plot == null ? "" : plot.describeAt(pointer.getX(), pointer.getY());
    if (words.isEmpty()) {
      card.hide();
    } else {
      card.show(this, pointer.getScreenX() + 12, pointer.getScreenY() + 14, words);
    }
  }
}
