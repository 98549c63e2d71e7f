package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.console.application.text.CourseMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.play.DrillHistory.Attempt;
import java.util.List;

/** Finds the debriefs of earlier attempts. */
@FunctionalInterface
public interface DebriefArchive {
  /** An archive without recordings. */
  DebriefArchive EMPTY = (_, _) -> new Missing(Text.of(CourseMsg.RECORDING_GONE));

  /** The outcome of a search. */
  sealed interface Result {}

  record Found(Debrief debrief) implements Result {}

  record Missing(Text reason) implements Result {}

  /**
   * Reads files, so it blocks.
   *
   * @param history the attempts of all trainees, oldest first, including this one
   */
  Result find(Attempt attempt, List<Attempt> history);
}
