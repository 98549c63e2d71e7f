package io.lifeboat.console.application.classroom;

import io.lifeboat.console.application.results.Cases;
import io.lifeboat.console.application.results.FirstAttempt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** What one trainee has reported in each round. One thread writes at a time, and any may read. */
final class SeatResults {
  private final Map<Integer, TraineeProgress> latest = new ConcurrentSkipListMap<>();

  /**
   * Whether a round was started over after its clock had run, which replaces its first result. The
   * rounds that an earlier version stored are missing; it may have called a failed drill finished.
   */
  private final Map<Integer, Boolean> restarted = new ConcurrentHashMap<>();

  void restore(List<TraineeProgress> results, Map<Integer, Boolean> restarts) {
    results.forEach(each -> latest.put(each.round(), each));
    restarted.putAll(restarts);
  }

  void take(TraineeProgress progress) {
    TraineeProgress before = latest.get(progress.round());
    if (before == null) {
      restarted.put(progress.round(), false);
    } else if (before.hasScore() && progress.stage().isBeforeStart()) {
      restarted.put(progress.round(), true);
    }
    latest.put(progress.round(), progress);
  }

  @Nullable TraineeProgress in(ClassPlan.Round round) {
    return latest.get(round.number());
  }

  /** The latest result of each round, in their order. */
  List<TraineeProgress> all() {
    return List.copyOf(latest.values());
  }

  Map<Integer, Boolean> restarts() {
    return Map.copyOf(restarted);
  }

  Map<String, List<TraineeProgress>> byDrill(ClassPlan plan) {
    Map<String, List<TraineeProgress>> byDrill = new HashMap<>();
    for (ClassPlan.Round round : plan.rounds()) {
      TraineeProgress result = in(round);
      if (result != null) {
        byDrill.computeIfAbsent(round.drill().id(), _ -> new ArrayList<>()).add(result);
      }
    }
    return byDrill;
  }

  /**
   * Judges each case by the first round in which its clock ran.
   *
   * @param recordings how many the trainee has begun in a round
   */
  Cases cases(ClassPlan plan, IntUnaryOperator recordings) {
    Map<String, FirstAttempt> verdicts = new LinkedHashMap<>();
    for (ClassPlan.Round round : plan.rounds()) {
      TraineeProgress result = in(round);
      Boolean wasRestarted = restarted.get(round.number());
      String id = Cases.idOf(round.drill().id());
      if (Boolean.TRUE.equals(wasRestarted)) {
        verdicts.putIfAbsent(id, FirstAttempt.NOT_PASSED);
      } else if (result != null && result.hasScore()) {
        // Another recording may be of an attempt that was made while the connection was down.
        boolean isFirst = wasRestarted != null && recordings.applyAsInt(round.number()) <= 1;
        verdicts.putIfAbsent(id, isFirst ? result.asFirst() : result.asFirst().inDoubt());
      }
    }
    return new Cases(verdicts);
  }
}
