package io.lifeboat.console.ui.shell.frame;

import java.util.Comparator;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;

/** Keeps windows within their screen. */
public final class Screens {
  private Screens() {}

  /** Shrinks and moves a window until it lies on the screen that shows most of it. */
  public static void fit(Stage stage) {
    if (stage.isFullScreen() || stage.isMaximized()) {
      return;
    }
    Rectangle2D screen =
        Screen.getScreens().stream()
            .map(Screen::getVisualBounds)
            .filter(each -> overlap(stage, each) > 0)
            .max(Comparator.comparingDouble(each -> overlap(stage, each)))
            .orElse(Screen.getPrimary().getVisualBounds());
    stage.setMinWidth(Math.min(stage.getMinWidth(), screen.getWidth()));
    stage.setMinHeight(Math.min(stage.getMinHeight(), screen.getHeight()));
    // A size or a position that is still NaN is left to the platform.
    if (stage.getWidth() > screen.getWidth()) {
      stage.setWidth(screen.getWidth());
    }
    if (stage.getHeight() > screen.getHeight()) {
      stage.setHeight(screen.getHeight());
    }
    if (!Double.isNaN(stage.getX() + stage.getY() + stage.getWidth() + stage.getHeight())) {
      stage.setX(
          Math.max(screen.getMinX(), Math.min(stage.getX(), screen.getMaxX() - stage.getWidth())));
      stage.setY(
          Math.max(screen.getMinY(), Math.min(stage.getY(), screen.getMaxY() - stage.getHeight())));
    }
  }

  private static double overlap(Stage stage, Rectangle2D screen) {
    double width =
        Math.min(stage.getX() + stage.getWidth(), screen.getMaxX())
            - Math.max(stage.getX(), screen.getMinX());
    double height =
        Math.min(stage.getY() + stage.getHeight(), screen.getMaxY())
            - Math.max(stage.getY(), screen.getMinY());
    return Math.max(0, width) * Math.max(0, height);
  }
}
