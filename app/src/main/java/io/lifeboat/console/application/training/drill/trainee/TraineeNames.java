package io.lifeboat.console.application.training.drill.trainee;

import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;
import java.util.stream.Collectors;

/** Shows the names that trainees entered, which are untrusted text. */
public final class TraineeNames {
  private TraineeNames() {}

  /** All names on one line; empty when none was given. */
  public static String of(Attendance attendance) {
    return attendance.trainees().stream()
        .map(name -> PlainLine.abbreviate(name).strip())
        .collect(Collectors.joining(", "));
  }

  /** Whose score it is: "Trainee: Kim" or "Team score: Kim, Lee". */
  public static Optional<Text> caption(Attendance attendance) {
    return Optional.of(of(attendance))
        .filter(names -> !names.isEmpty())
        .map(names ->
            Text.of(attendance.isTeam() ? ResultMsg.TEAM_SCORE : ResultMsg.TRAINEE, names));
  }
}
