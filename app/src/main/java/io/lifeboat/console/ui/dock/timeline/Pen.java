package io.lifeboat.console.ui.dock.timeline;

import static io.lifeboat.console.ui.kit.theme.Pixels.snap;

import io.lifeboat.console.ui.kit.control.Canvases;
import io.lifeboat.console.ui.kit.theme.Fonts;
import io.lifeboat.console.ui.kit.theme.Palette;
import java.util.HashMap;
import java.util.Map;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;

/** Draws the few shapes a timeline consists of, between two edges, on the pixel grid. */
final class Pen {
  private static final int WIDTHS_KEPT = 600;
  private static final double HATCH_STEP = 6;

  private final GraphicsContext g;
  private final Palette palette;
  private final TimeWindow window;
  private final double left;
  private final double right;
  private final double markSize;
  private final Font font;
  private final Font bold;
  private final Map<String, Double> widths;

  /**
   * Creates a pen for one paint pass.
   *
   * @param px the size of normal text
   * @param widths a cache of measured text widths, which is cleared when it grows large
   */
  Pen(
      GraphicsContext g,
      Palette palette,
      TimeWindow window,
      double left,
      double right,
      double px,
      Map<String, Double> widths) {
    this.g = g;
    this.palette = palette;
    this.window = window;
    this.left = left;
    this.right = right;
    this.markSize = Math.round(px * 0.6);
    this.font = Fonts.of(px * 0.86);
    this.bold = Fonts.bold(px * 0.86);
    this.widths = widths.size() > WIDTHS_KEPT ? new HashMap<>() : widths;
  }

  Palette palette() {
    return palette;
  }

  double left() {
    return left;
  }

  double right() {
    return right;
  }

  double markSize() {
    return markSize;
  }

  /** The x coordinate of a moment, which may lie outside the edges. */
  double x(long micros) {
    return left + ((double) micros - window.fromMicros()) / window.spanMicros() * (right - left);
  }

  /** The x coordinate of a moment, clamped to the edges. */
  double clampedX(long micros) {
    return Math.clamp(x(micros), left, right);
  }

  void fill(double x0, double x1, double y, double height, Color color) {
    g.setFill(color);
    g.fillRect(x0, y, Math.max(1, x1 - x0), height);
  }

  void outline(double x0, double x1, double y, double height, Color color, double width) {
    g.setStroke(color);
    g.setLineWidth(width);
    g.strokeRect(snap(x0), snap(y), Math.max(1, Math.floor(x1 - x0) - 1), height - 1);
  }

  void drawHorizontalLine(
      double x0, double x1, double y, Color color, double width, double... dashes) {
    g.setStroke(color);
    g.setLineWidth(width);
    g.setLineDashes(dashes);
    g.strokeLine(x0, y, Math.max(x0 + 1, x1), y);
    g.setLineDashes();
  }

  void drawVerticalLine(
      double x, double y0, double y1, Color color, double width, double... dashes) {
    g.setStroke(color);
    g.setLineWidth(width);
    g.setLineDashes(dashes);
    g.strokeLine(snap(x), y0, snap(x), y1);
    g.setLineDashes();
  }

  /** Fills an area with diagonal lines. */
  void fillHatched(double x0, double x1, double y, double height, Color color) {
    g.setStroke(color);
    g.setLineWidth(1.2);
    double first = Math.floor((x0 - height) / HATCH_STEP) * HATCH_STEP;
    for (double x = first; x < x1; x += HATCH_STEP) {
      double from = Math.max(x, x0);
      double to = Math.min(x + height, x1);
      if (to > from) {
        g.strokeLine(from, y + height - (from - x), to, y + height - (to - x));
      }
    }
  }

  /** Fills an area with vertical bars. */
  void fillStriped(double x0, double x1, double y, double height, Color color) {
    g.setStroke(color);
    g.setLineWidth(2);
    for (double x = x0 + 3; x < x1 - 1; x += HATCH_STEP) {
      g.strokeLine(Math.rint(x), y + 1, Math.rint(x), y + height - 1);
    }
  }

  /** Like the other marks, it is centred on the point. A negative size makes it point down. */
  void drawTriangle(double x, double y, double size, Color color, boolean filled) {
    double[] xs = {x - size / 2, x + size / 2, x};
    double[] ys = {y + size / 2, y + size / 2, y - size / 2};
    prepareMark(color, filled);
    g.fillPolygon(xs, ys, 3);
    g.strokePolygon(xs, ys, 3);
  }

  void drawRectangle(double x, double y, double width, double height, Color color, boolean filled) {
    prepareMark(color, filled);
    g.fillRect(x - width / 2, y - height / 2, width, height);
    g.strokeRect(x - width / 2, y - height / 2, width, height);
  }

  void drawCircle(double x, double y, double size, Color color, boolean filled) {
    prepareMark(color, filled);
    g.fillOval(x - size / 2, y - size / 2, size, size);
    g.strokeOval(x - size / 2, y - size / 2, size, size);
  }

  /** A filled mark has a light rim, which sets it off from the band below it. */
  private void prepareMark(Color color, boolean filled) {
    g.setFill(filled ? color : palette.plot());
    g.setStroke(filled ? palette.plot() : color);
    g.setLineWidth(filled ? 0.6 : 1.2);
  }

  void drawCross(double x, double y, double size, Color color) {
    double half = size / 2 - 1;
    g.setStroke(color);
    g.setLineWidth(2);
    g.strokeLine(x - half, y - half, x + half, y + half);
    g.strokeLine(x + half, y - half, x - half, y + half);
  }

  void drawPlus(double x, double y, double size, Color color) {
    fill(x - size / 2, x + size / 2, y - 1, 2, color);
    fill(x - 1, x + 1, y - size / 2, size, color);
  }

  double textWidth(String text, boolean isBold) {
    return widths.computeIfAbsent(
        (isBold ? "b" : "r") + text, key -> Fonts.width(text, isBold ? bold : font));
  }

  void drawText(
      String text, double x, double yMiddle, Color color, boolean isBold, TextAlignment align) {
    Canvases.setTextStyle(g, isBold ? bold : font, color, align, VPos.CENTER);
    // Lowercase letters lie below the centre of their line.
    g.fillText(text, x, yMiddle - 1);
  }
}
