package io.lifeboat.console.ui.control;

import javafx.scene.canvas.GraphicsContext;

/** Clipping helpers for canvases. */
public final class Clips {
  private Clips() {}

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
