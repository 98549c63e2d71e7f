package io.lifeboat.cluster.hunt;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One run of a plan.
 *
 * @param symptoms with the gravest first
 * @param suspicions stack traces of this run or of another one at the same time
 * @param doubt why the run neither broke nor kept the promises, in English; else null
 * @param idleSteps the ids of the steps that were refused or never ran
 * @param recording a temporary file; null for a run without symptoms and suspicions
 */
record Trial(
    Plan plan,
    List<Symptom> symptoms,
    List<Symptom> suspicions,
    @Nullable String doubt,
    Set<Integer> idleSteps,
    long elapsedMs,
    @Nullable Path recording) {

  static Trial timedOut(Plan plan) {
    return new Trial(plan, List.of(), List.of(), "It took too long.", Set.of(), 0, null);
  }

  /** Returns a copy with this symptom only. */
  Trial with(Symptom symptom) {
    return new Trial(plan, List.of(symptom), List.of(), null, idleSteps, elapsedMs, recording);
  }

  /** Its symptom that reproduces this one, if there is one. */
  Optional<Symptom> findMatchingSymptom(Symptom sought) {
    return symptoms.stream().filter(symptom -> symptom.reproduces(sought)).findFirst();
  }
}
