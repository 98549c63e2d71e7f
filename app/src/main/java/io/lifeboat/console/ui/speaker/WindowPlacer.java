package io.lifeboat.console.ui.speaker;

import io.lifeboat.console.application.training.speaker.ScreenChoice;
import io.lifeboat.console.application.training.speaker.ScreenChoice.Area;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.util.Duration;

/** Moves the stage to its place, also from one full screen to another. */
final class WindowPlacer {
  /** A window manager answers later, and undoes a move that arrives before its answer. */
  private static final Duration SETTLING = Duration.millis(300);

  private final Stage stage;
  private final Area before;
  private final Timeline moves = new Timeline();

  WindowPlacer(Stage stage) {
    this.stage = stage;
    before = areaOf(stage);
  }

  /** The usable areas of the screens, the primary one first. */
  static List<Area> screens() {
    return Stream.concat(Stream.of(Screen.getPrimary()), Screen.getScreens().stream())
        .map(Screen::getVisualBounds)
        .map(each -> new Area(each.getMinX(), each.getMinY(), each.getWidth(), each.getHeight()))
        .distinct()
        .toList();
  }

  private static Area areaOf(Stage window) {
    return new Area(window.getX(), window.getY(), window.getWidth(), window.getHeight());
  }

  static void move(Stage window, Area to) {
    window.setMaximized(false);
    window.setX(to.x());
    window.setY(to.y());
    window.setWidth(to.width());
    window.setHeight(to.height());
  }

  /** Replaces a move that is under way. */
  void place(ScreenChoice choice, Runnable afterwards) {
    moves.stop();
    List<Runnable> steps = new ArrayList<>();
    if (!choice.isFullScreen() || !choice.stage().containsCentreOf(areaOf(stage))) {
      if (stage.isFullScreen() || stage.isMaximized()) {
        steps.add(
            () -> {
              stage.setFullScreen(false);
              stage.setMaximized(false);
            });
      }
      steps.add(() -> move(stage, choice.stage()));
    }
    if (choice.isFullScreen()) {
      steps.add(() -> stage.setFullScreen(true));
    }
    steps.add(afterwards);
    steps.removeFirst().run();
    moves.getKeyFrames().clear();
    for (int i = 0; i < steps.size(); i++) {
      Runnable step = steps.get(i);
      moves.getKeyFrames().add(new KeyFrame(SETTLING.multiply(i + 1), _ -> step.run()));
    }
    moves.playFromStart();
  }

  void stop() {
    moves.stop();
  }

  /** Takes the window off the projector, unless its earlier screen is gone. */
  void restore() {
    moves.stop();
    if (!stage.isFullScreen() && screens().stream().anyMatch(it -> it.containsCentreOf(before))) {
      move(stage, before);
    }
  }
}
