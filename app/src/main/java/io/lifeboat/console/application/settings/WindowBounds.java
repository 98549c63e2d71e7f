package io.lifeboat.console.application.settings;

/** The last position of the window, in JavaFX units. Its screen may no longer be connected. */
public record WindowBounds(double x, double y, double width, double height, boolean maximized) {
  public WindowBounds {
    boolean valid =
        Double.isFinite(x) && Double.isFinite(y) && isValidLength(width) && isValidLength(height);
    if (!valid) {
      throw new IllegalArgumentException("no place for a window");
    }
  }

  private static boolean isValidLength(double length) {
    return Double.isFinite(length) && length > 0;
  }
}
