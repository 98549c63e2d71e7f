package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Difficulty;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A running drill as the trainee may see it. Times are in microseconds on the fact clock.
 *
 * @param begunMicros when it started, or null before
 * @param untilMicros when its time ends, or null before the start
 * @param tasks the tasks that were given, and the conditions that must hold throughout
 * @param nodes the nodes that a diagnosis can name
 * @param choices the kinds that a diagnosis can name
 * @param obstacle why it could not start, or null
 * @param points the points so far
 * @param comparedPercent how far the reference plays are, while the result waits for them
 * @param score the score, after the end
 */
public record DrillStatus(
    String id,
    long seed,
    Difficulty grade,
    BilingualText title,
    BilingualText story,
    long timeMs,
    int passPercent,
    Phase phase,
    Workplace workplace,
    long nowMicros,
    @Nullable Long begunMicros,
    @Nullable Long untilMicros,
    List<TaskState> tasks,
    Checklist checklist,
    List<Diagnosis> diagnoses,
    Outstanding outstanding,
    List<NodeId> nodes,
    List<MalfunctionKind> choices,
    @Nullable Text obstacle,
    @Nullable DrillEnd end,
    int points,
    int comparedPercent,
    @Nullable DrillScore score) {
  public DrillStatus {
    tasks = List.copyOf(tasks);
    diagnoses = List.copyOf(diagnoses);
    nodes = List.copyOf(nodes);
    choices = List.copyOf(choices);
  }

  public enum Phase {
    /** The trainee reads the story, and has not clicked <em>Start the clock</em> yet. */
    BRIEFING,
    /** The cluster is not in the initial state yet. */
    WAITING,
    /** The preparation is running. */
    PREPARING,
    RUNNING,
    /** It has ended, and its result waits for the reference plays. */
    COMPARING,
    OVER,
    /** It could not start, or its fault never appeared. */
    FAILED;

    public boolean hasEnded() {
      return this == OVER || this == FAILED;
    }
  }

  /** The tasks on which the trainee has to act now, the most urgent first. */
  public List<TaskState> currentTasks() {
    return tasks.stream()
        .filter(task -> task.stage() == TaskState.Stage.OPEN)
        .filter(task -> task.dueMicros() != null || isPressing(task))
        .sorted(
            Comparator.comparing((TaskState task) -> !isPressing(task))
                .thenComparing(TaskState.URGENT_FIRST))
        .toList();
  }

  private boolean isPressing(TaskState task) {
    return task.task().standard() instanceof Standard.KeepValues && outstanding.isDamageSpreading();
  }

  /** Whether a planned change has been asked for, and is not made yet. */
  public boolean mayPostpone() {
    return phase == Phase.RUNNING
        && tasks.stream()
            .anyMatch(task ->
                task.task().standard() instanceof Standard.Changed
                    && task.stage() == TaskState.Stage.OPEN);
  }

  /** The remaining time; null before the start. */
  public @Nullable Long remainingMicros() {
    Long until = untilMicros;
    return until == null ? null : (Long) Math.max(0, until - nowMicros);
  }
}
