package io.lifeboat.cluster.hunt;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A plan that breaks a promise. Its seed identifies it while it shrinks.
 *
 * @param first what the drawn plan showed
 * @param symptom what this plan showed
 * @param drawnSteps how many steps the plan had when it was drawn
 * @param recording of a run that showed the symptom; a temporary file, which the listener copies
 * @param reproduced in how many further runs this plan showed the symptom
 * @param tried how many such runs there were; 0 before they have taken place
 */
public record Finding(
    Plan plan,
    Symptom first,
    Symptom symptom,
    int drawnSteps,
    @Nullable Path recording,
    int reproduced,
    int tried) {

  static Finding of(Trial trial, Symptom symptom) {
    return new Finding(
        trial.plan(), symptom, symptom, trial.plan().size(), trial.recording(), 0, 0);
  }

  /** Returns a copy with the plan and the recording of a run that reproduced it. */
  Finding withTrial(Trial trial) {
    return new Finding(
        trial.plan(),
        first,
        trial.findMatchingSymptom(first).orElse(symptom),
        drawnSteps,
        trial.recording(),
        0,
        0);
  }

  Finding withReproductionCount(int times, int of) {
    return new Finding(plan, first, symptom, drawnSteps, recording, times, of);
  }
}
