package io.lifeboat.console.ui.kit.theme;

/** Aligns what is drawn on a canvas. */
public final class Pixels {
  private Pixels() {}

  /** The middle of the pixel at this coordinate, where a line one pixel wide is sharp. */
  public static double snap(double coordinate) {
    return Math.floor(coordinate) + 0.5;
  }
}
