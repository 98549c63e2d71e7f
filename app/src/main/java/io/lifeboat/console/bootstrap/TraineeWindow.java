package io.lifeboat.console.bootstrap;

import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.scenario.comparison.ComparisonRunner;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.instructor.InstructorLedExercise;
import io.lifeboat.console.ui.kit.files.NativeFilePicker;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.shell.StageDialogs;
import io.lifeboat.console.ui.shell.WindowRole;
import io.lifeboat.console.ui.shell.WindowSetup;
import io.lifeboat.console.ui.shell.frame.Screens;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;

/**
 * The trainee's console in an exercise. Closing the window only hides it, so that it misses no
 * events.
 */
final class TraineeWindow {
  private static final double STEP = 60;

  private final CompositionRoot console;
  private final Stage stage = new Stage();
  private final Preferences preferences;
  private final Consumer<Preferences> keeps;
  private boolean placed;
  private boolean closed;

  /**
   * Creates the hidden window. Call before the cluster starts.
   *
   * @param preferences the trainee's preferences, without a position on first use
   * @param keeps receives the trainee's preferences at the end
   */
  TraineeWindow(
      InstructorLedExercise exercise,
      ConsoleStore store,
      DrillController drills,
      Preferences preferences,
      HttpGateway http,
      Path policies,
      ComparisonRunner runner,
      Consumer<Preferences> keeps) {
    this.preferences = preferences.withTourSeen(true);
    this.keeps = keeps;
    StageDialogs dialogs = new StageDialogs();
    console =
        new CompositionRoot(
            new CompositionRoot.Run(exercise.traineeCluster(), store, RunRecording.NONE),
            new WindowSetup(new WindowRole.TeamMember(drills), http, null, null),
            new CompositionRoot.Environment(dialogs, new NativeFilePicker(), policies, runner),
            this.preferences);
    dialogs.setOwner(() -> stage, console.i18n());
    exercise.addListener(
        () -> FxThread.later(() -> console.window().showExercise(exercise.localStatus())));
    exercise.nameLocalTrainee(drills.name());
    stage.getIcons().setAll(WindowIcons.load());
    stage.setOnCloseRequest(e -> {
      e.consume();
      stage.hide();
    });
  }

  boolean isShown() {
    return stage.isShowing();
  }

  /**
   * Opens the window, preferably on a different screen from the given one, or brings it to the
   * front.
   */
  void show(Stage beside) {
    if (closed) {
      return;
    }
    if (placed) {
      stage.show();
      stage.toFront();
      return;
    }
    placed = true;
    console.open(stage, preferences, () -> {});
    if (preferences.window() != null) {
      return;
    }
    List<Screen> instructorScreens =
        Screen.getScreensForRectangle(
            beside.getX(), beside.getY(), beside.getWidth(), beside.getHeight());
    Screen free =
        Screen.getScreens().stream()
            .filter(screen -> !instructorScreens.contains(screen))
            .findFirst()
            .orElse(null);
    if (free != null) {
      Rectangle2D bounds = free.getVisualBounds();
      stage.setX(bounds.getMinX() + (bounds.getWidth() - stage.getWidth()) / 2);
      stage.setY(bounds.getMinY() + (bounds.getHeight() - stage.getHeight()) / 2);
    } else {
      stage.setX(beside.getX() + STEP);
      stage.setY(beside.getY() + STEP);
    }
    Screens.fit(stage);
  }

  /** Closes the window permanently. */
  void close(Runnable whenDone) {
    closed = true;
    console.close(
        stage,
        preferences,
        keeps,
        () -> {
          stage.hide();
          whenDone.run();
        });
  }
}
