package io.lifeboat.console.ui.stage.speaker;

import io.lifeboat.console.application.training.speaker.ScreenChoice;
import io.lifeboat.console.application.training.speaker.ScreenChoice.Area;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.util.Duration;

/** Moves the stage to its place, also from one full screen to another. */
final class WindowPlacer {
  /** A window manager answers later, and undoes a move that arrives before its answer. */
  private static final Duration SETTLING = Duration.millis(300);

  private final Stage stage;
  private final Area before;
  private final Deque<Runnable> steps = new ArrayDeque<>();

  /**
   * JavaFX sends a move with its next pulse, however late that is. Only then the settling starts.
   */
  private final PauseTransition nextPulse = new PauseTransition(Duration.ONE);

  private final PauseTransition settling = new PauseTransition(SETTLING);

  WindowPlacer(Stage stage) {
    this.stage = stage;
    before = areaOf(stage);
    nextPulse.setOnFinished(_ -> settling.playFromStart());
    settling.setOnFinished(_ -> runNextStep());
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
    stop();
    if (!choice.isFullScreen() || !choice.stage().containsCentreOf(areaOf(stage))) {
      if (stage.isFullScreen() || stage.isMaximized()) {
        steps.add(() -> {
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
    runNextStep();
  }

  private void runNextStep() {
    steps.removeFirst().run();
    if (!steps.isEmpty()) {
      nextPulse.playFromStart();
    }
  }

  void stop() {
    nextPulse.stop();
    settling.stop();
    steps.clear();
  }

  /** Takes the window off the projector, unless its earlier screen is gone. */
  void restore() {
    stop();
    if (!stage.isFullScreen() && screens().stream().anyMatch(it -> it.containsCentreOf(before))) {
      move(stage, before);
    }
  }
}
