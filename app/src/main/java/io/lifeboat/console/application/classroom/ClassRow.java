package io.lifeboat.console.application.classroom;

import io.lifeboat.console.application.results.Cases;
import io.lifeboat.console.application.results.Percent;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One trainee as the instructor sees them.
 *
 * @param seat counted from 1, in the order of arrival
 * @param round the latest one that includes the trainee, or null
 * @param progress in that round; null before the trainee has reported any
 * @param attempts how often the trainee has started that round
 * @param results by the id of the drill, with one for each of its rounds
 * @param cases how the first attempt at each case went
 * @param recording the latest one, or null
 */
public record ClassRow(
    int seat,
    String name,
    boolean connected,
    ClassPlan.@Nullable Round round,
    @Nullable TraineeProgress progress,
    int attempts,
    Map<String, List<TraineeProgress>> results,
    Cases cases,
    @Nullable Path recording,
    Upload upload) {

  /** The state of a trainee's recordings on the instructor's machine. */
  public enum Upload {
    COMPLETE,
    PENDING,
    /** A limit was reached, or the file could not be written. */
    CUT_OFF
  }

  /** Whether the trainee was in the drill when last heard of. */
  public boolean isPlaying() {
    return progress != null && !progress.stage().isOver();
  }

  /** Whether the trainee has a final score in this round, and its recording has arrived. */
  public boolean isDone() {
    return progress != null
        && progress.stage().isOver()
        && progress.hasScore()
        && upload != Upload.PENDING;
  }

  /** The trainee's results in all rounds of a drill. */
  public List<TraineeProgress> resultsIn(Drill drill) {
    return results.getOrDefault(drill.id(), List.of());
  }

  /** Empty if the trainee has no score in this drill. */
  public Optional<Percent> best(Drill drill) {
    return resultsIn(drill).stream()
        .filter(TraineeProgress::hasScore)
        .map(TraineeProgress::percent)
        .max(Percent.RANK);
  }
}
