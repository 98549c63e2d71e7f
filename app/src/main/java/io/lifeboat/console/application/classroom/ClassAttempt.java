package io.lifeboat.console.application.classroom;

import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.TaskState;

/** One run of a class's drill on the trainee's machine. Thread-safe. */
final class ClassAttempt {
  private final int round;
  private final DrillSession session;
  private final Runnable stopRecording;

  private long lastActivity;
  private long activeMicros;
  private TraineeProgress latest;

  ClassAttempt(int round, DrillSession session, Runnable stopRecording) {
    this.round = round;
    this.session = session;
    this.stopRecording = stopRecording;
    latest = TraineeProgress.at(round, TraineeProgress.Stage.PREPARING);
  }

  int round() {
    return round;
  }

  synchronized TraineeProgress progress() {
    DrillStatus.Phase phase = session.status().phase();
    if (phase == DrillStatus.Phase.FAILED) {
      return TraineeProgress.at(round, TraineeProgress.Stage.FAILED);
    }
    DrillReducer.DrillProgress progress = session.reducer().progress();
    if (progress == null) {
      return TraineeProgress.at(
          round,
          phase == DrillStatus.Phase.BRIEFING
              ? TraineeProgress.Stage.BRIEFING
              : TraineeProgress.Stage.PREPARING);
    }
    if (progress.end() != null && phase != DrillStatus.Phase.OVER) {
      return latest; // The result waits for the reference plays.
    }
    long done =
        progress.response().actions().size()
            + progress.response().diagnoses().size()
            + progress.response().acknowledged().size()
            + progress.tasks().stream().mapToLong(TaskState::hints).sum();
    if (done != lastActivity) {
      lastActivity = done;
      activeMicros = progress.time().nowMicros();
    }
    latest =
        TraineeProgress.of(
            round,
            progress,
            progress.time().holds().elapsedMicros(activeMicros, progress.time().nowMicros()));
    return latest;
  }

  /** Ends the drill with the points so far, unless it has ended. */
  void endEarly() {
    session.giveUp();
  }

  /** The instructor gets the drill, and nothing that the trainee does afterwards. */
  void stopRecording() {
    stopRecording.run();
  }
}
