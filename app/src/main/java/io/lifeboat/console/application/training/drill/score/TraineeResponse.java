package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.training.drill.score.DrillReducer.Acknowledgement;
import java.util.List;

/** What the trainee has done in a drill. Each list has the oldest first. */
public record TraineeResponse(
    List<TraineeAction> actions,
    List<Diagnosis> diagnoses,
    List<Acknowledgement> acknowledged,
    Missteps missteps) {
  static final TraineeResponse NONE =
      new TraineeResponse(List.of(), List.of(), List.of(), Missteps.NONE);

  public TraineeResponse {
    actions = List.copyOf(actions);
    diagnoses = List.copyOf(diagnoses);
    acknowledged = List.copyOf(acknowledged);
  }
}
