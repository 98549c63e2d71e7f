package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.console.application.text.BilingualText;
import java.util.List;

/**
 * One task for the trainee.
 *
 * @param withinMs the time limit after the task was given; 0 for a condition that must hold
 *     throughout
 * @param met the text in the debrief when it was completed
 * @param notMet the text in the debrief when it was not
 * @param points the points for completing it in time; halved and rounded down if it takes up to
 *     twice as long
 */
public record DrillTask(
    String id,
    Cue cue,
    Standard standard,
    long withinMs,
    BilingualText met,
    BilingualText notMet,
    List<Hint> hints,
    int points) {
  public DrillTask {
    hints = List.copyOf(hints);
  }

  /**
   * A hint, which costs points.
   *
   * @param cost the points
   */
  public record Hint(int cost, BilingualText words) {}
}
