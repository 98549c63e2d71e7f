package io.lifeboat.console.application.training.speaker;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where the two windows of a talk belong.
 *
 * @param stage the stage's screen if it is full screen, and otherwise its window
 * @param view the speaker's window; null if that is closed
 */
public record ScreenChoice(Area stage, boolean isFullScreen, @Nullable Area view) {
  /** The least sizes at which the windows cut nothing off. */
  private static final double STAGE_WIDTH = 1000;

  private static final double VIEW_WIDTH = 900;
  private static final double HEIGHT = 640;

  /** A rectangle on the desktop. */
  public record Area(double x, double y, double width, double height) {
    public boolean containsCentreOf(Area other) {
      double centreX = other.x + other.width / 2;
      double centreY = other.y + other.height / 2;
      return centreX >= x && centreX < x + width && centreY >= y && centreY < y + height;
    }
  }

  /**
   * Chooses the places.
   *
   * @param screens the usable area of each screen, the primary one first
   * @param isSwapped whether the stage takes the primary screen, which is usually the speaker's
   */
  public static ScreenChoice of(List<Area> screens, boolean showsView, boolean isSwapped) {
    Area own = screens.getFirst();
    Area projector = projector(screens).orElse(null);
    if (projector == null) {
      return showsView ? sideBySide(own) : new ScreenChoice(own, true, null);
    }
    Area view = isSwapped ? projector : own;
    return new ScreenChoice(isSwapped ? own : projector, true, showsView ? view : null);
  }

  /** The last screen that does not mirror the primary one, where the audience would see notes. */
  public static Optional<Area> projector(List<Area> screens) {
    Area own = screens.getFirst();
    return screens.reversed().stream()
        .filter(each -> !own.containsCentreOf(each) && !each.containsCentreOf(own))
        .findFirst();
  }

  /** On a small screen the windows overlap. A video call shares a covered window too. */
  private static ScreenChoice sideBySide(Area screen) {
    double stageWidth =
        Math.min(screen.width, Math.max(STAGE_WIDTH, Math.rint(screen.width * 0.53)));
    double viewWidth = Math.min(screen.width, Math.max(VIEW_WIDTH, screen.width - stageWidth));
    double height = Math.min(screen.height, Math.max(HEIGHT, Math.rint(stageWidth * 0.64)));
    double viewY = stageWidth + viewWidth > screen.width ? screen.height - height : 0;
    return new ScreenChoice(
        new Area(screen.x, screen.y, stageWidth, height),
        false,
        new Area(screen.x + screen.width - viewWidth, screen.y + viewY, viewWidth, height));
  }
}
