package io.lifeboat.console.ui.kit.control;

import javafx.geometry.VPos;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;

/** Helpers for drawing on canvases. */
public final class Canvases {
  private Canvases() {}

  /** Gives a canvas this size, and returns whether it had another one. */
  public static boolean resize(Canvas canvas, double width, double height) {
    boolean changes = canvas.getWidth() != width || canvas.getHeight() != height;
    canvas.setWidth(width);
    canvas.setHeight(height);
    return changes;
  }

  /** Sets how the next texts are drawn. */
  public static void setTextStyle(
      GraphicsContext g, Font font, Color colour, TextAlignment alignment, VPos baseline) {
    g.setFont(font);
    g.setFill(colour);
    g.setTextAlign(alignment);
    g.setTextBaseline(baseline);
  }

  /**
   * Clips to the whole pixels that a rectangle touches. If a clip ends inside a pixel, every shape
   * is first rendered to a separate image.
   */
  public static void clipToRectangle(
      GraphicsContext g, double x, double y, double width, double height) {
    double left = Math.floor(x);
    double top = Math.floor(y);
    g.beginPath();
    g.rect(left, top, Math.ceil(x + width) - left, Math.ceil(y + height) - top);
    g.clip();
  }
}
