package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.score.DrillReducer.Transition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What told each malfunction from similar ones in this run, on the pages that a trainee has.
 *
 * @param clues by the position of the malfunction; one that showed nothing has none
 * @param firstPeriods for each malfunction, the first count of messages that began after it
 */
public record Evidence(Map<Integer, Clue> clues, List<Long> firstPeriods, SampledOutputs outputs) {
  static final Evidence NONE = new Evidence(Map.of(), List.of(), SampledOutputs.NONE);

  /** A share of lost messages says little until it has been counted for some seconds. */
  private static final long SETTLING_MICROS = 10_000_000;

  public record Clue(long atMicros, Text words) {}

  public Evidence {
    clues = ImmutableMap.copyOf(clues);
    firstPeriods = List.copyOf(firstPeriods);
  }

  Evidence next(List<StartedMalfunction> malfunctions, Transition transition) {
    if (transition.record().fact() instanceof Fact.OutputSampled sample
        && !malfunctions.isEmpty()) {
      return new Evidence(clues, firstPeriods, outputs.with(sample, transition.at(), malfunctions));
    }
    Evidence next = this;
    for (NodeId node : transition.before().members().all()) {
      if (!transition.after().members().isMember(node)) {
        next = new Evidence(clues, firstPeriods, next.outputs.withRemoval(node, transition.at()));
      }
    }
    if (firstPeriods.size() < malfunctions.size()) {
      // The count that is running began before the fault.
      long first = transition.traineeBefore().traffic().number() + 2;
      next =
          new Evidence(
              clues, Stream.concat(firstPeriods.stream(), Stream.of(first)).toList(), next.outputs);
    }
    for (int i = 0; i < malfunctions.size(); i++) {
      StartedMalfunction each = malfunctions.get(i);
      Text words =
          !clues.containsKey(i) || isSettling(each, transition)
              ? new ClueFinder(each, next.firstPeriods.get(i), transition).find()
              : null;
      if (words != null) {
        Map<Integer, Clue> more = new HashMap<>(next.clues);
        more.put(i, new Clue(transition.at(), words));
        next = new Evidence(more, next.firstPeriods, next.outputs);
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
