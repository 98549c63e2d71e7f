package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What told each malfunction from similar ones in this run, on the pages that a trainee has.
 *
 * @param clues by the position of the malfunction; one that showed nothing has none
 */
public record Evidence(Map<Integer, Clue> clues) {
  static final Evidence NONE = new Evidence(Map.of());

  /** A share of lost messages says little until it has been counted for some seconds. */
  private static final long SETTLING_MICROS = 10_000_000;

  public record Clue(long atMicros, Text words) {}

  public Evidence {
    clues = Map.copyOf(clues);
  }

  Evidence next(List<StartedMalfunction> malfunctions, Transition transition) {
    Evidence next = this;
    for (int i = 0; i < malfunctions.size(); i++) {
      StartedMalfunction each = malfunctions.get(i);
      Text words =
          !clues.containsKey(i) || isSettling(each, transition)
              ? new ClueFinder(each, transition).find()
              : null;
      if (words != null) {
        Map<Integer, Clue> more = new HashMap<>(next.clues);
        more.put(i, new Clue(transition.at(), words));
        next = new Evidence(more);
      }
    }
    return next;
  }

  private static boolean isSettling(StartedMalfunction malfunction, Transition transition) {
    return ClueFinder.isMeasured(malfunction.kind())
        && malfunction.diagnosedMicros() == null
        && transition.at() - malfunction.atMicros() < SETTLING_MICROS;
  }
}
