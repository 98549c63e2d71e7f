package io.lifeboat.console.bootstrap;

import io.lifeboat.console.application.training.instructor.ClusterCheckpoint;
import io.lifeboat.console.application.training.instructor.InstructorController;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import javafx.stage.Stage;

/**
 * Lets the instructor control the windows of an exercise.
 *
 * @param stage the instructor's own window
 * @param back restarts the exercise from a copy of a checkpoint
 * @param end ends the exercise
 */
record ExerciseWindows(
    TraineeWindow trainee, Stage stage, BiConsumer<ClusterCheckpoint, Path> back, Runnable end)
    implements InstructorController.WindowControl {
  @Override
  public void restoreCheckpoint(ClusterCheckpoint checkpoint, Path copy) {
    back.accept(checkpoint, copy);
  }

  @Override
  public void showTrainee() {
    trainee.show(stage);
  }

  @Override
  public boolean isTraineeShown() {
    return trainee.isShown();
  }

  @Override
  public void leave() {
    end.run();
  }
}
