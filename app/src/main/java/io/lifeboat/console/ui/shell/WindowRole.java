package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.command.NewClusterSettings;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.instructor.InstructorController;
import io.lifeboat.console.ui.shell.replay.RecordingOrigin;
import io.lifeboat.console.ui.shell.replay.RecordingReplay;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Who uses a window, with what only that user has. It does not change while the window is open. */
public sealed interface WindowRole {
  /**
   * Operates their own cluster, or gives a demonstration.
   *
   * @param drills null in a window without the Drills page
   * @param otherClusters null if the user may not replace the cluster
   */
  record Operator(@Nullable DrillController drills, @Nullable OtherClusters otherClusters)
      implements WindowRole {}

  /** Plays a drill. */
  record Trainee(DrillController drills) implements WindowRole {}

  /** Takes part in an instructor's exercise. */
  record TeamMember(DrillController drills) implements WindowRole {}

  /** Leads an exercise. */
  record Instructor(DrillController drills, InstructorController exercise) implements WindowRole {}

  /** Views a recording. */
  record Viewer(RecordingReplay replay, RecordingOrigin origin) implements WindowRole {
    @Override
    public @Nullable DrillController drills() {
      return null;
    }
  }

  /**
   * The ways to put another cluster into the window.
   *
   * @param interrupted a demonstration that was left before its end, or null
   */
  record OtherClusters(
      Consumer<NewClusterSettings> start, Consumer<Demo> demonstrate, @Nullable Demo interrupted) {}

  @Nullable DrillController drills();

  default @Nullable OtherClusters otherClusters() {
    return null;
  }

  default boolean canInjectFaults() {
    return this instanceof Operator || this instanceof Instructor;
  }

  /** Whether the user has tasks, and must find out what is broken. */
  default boolean isTrainee() {
    return this instanceof Trainee || this instanceof TeamMember;
  }

  /** Whether demonstrations and the tour may control the cluster. */
  default boolean canRunDemos() {
    return this instanceof Operator;
  }
}
