package io.lifeboat.console.application.classroom;

import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A wrong diagnosis that trainees gave in a drill.
 *
 * @param trainees how many gave it
 * @param of how many have started the drill
 */
record WrongAnswer(MalfunctionKind kind, int trainees, int of) {

  /** The diagnosis that misled the most trainees; empty if none was wrong. */
  public static Optional<WrongAnswer> mostCommon(List<ClassRow> rows, Drill drill) {
    List<List<TraineeProgress>> players =
        rows.stream()
            .map(row -> row.resultsIn(drill))
            .filter(results -> results.stream().anyMatch(TraineeProgress::hasScore))
            .toList();
    Map<MalfunctionKind, Integer> counts = new EnumMap<>(MalfunctionKind.class);
    for (List<TraineeProgress> results : players) {
      results.stream()
          .flatMap(result -> result.wrong().stream())
          .distinct()
          .forEach(kind -> counts.merge(kind, 1, Integer::sum));
    }
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(most -> new WrongAnswer(most.getKey(), most.getValue(), players.size()));
  }
}
