package io.lifeboat.cluster.hunt;

import com.google.common.collect.ImmutableSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Drops the steps of a plan that its fault does not need, by delta debugging (Zeller and
 * Hildebrandt, 2002). Candidates are tried in batches, because several clusters run at once.
 */
final class Shrinker {
  /** Idle times are cut to this, which outlasts an election. */
  private static final long LONGEST_GAP_MS = 2_000;

  private static final long FIRST_STEP_MS = 500;

  /** Runs candidates. */
  interface Oracle {
    /** The candidates that show the fault; none when there is no time left to try them. */
    List<Plan> findFailing(List<Plan> candidates) throws IOException, InterruptedException;

    /** This plan is the smallest so far. It is one that {@link #findFailing} returned. */
    void onImproved(Plan plan) throws IOException;
  }

  private final Oracle oracle;
  private Plan best;

  private Shrinker(Plan plan, Oracle oracle) {
    this.best = plan;
    this.oracle = oracle;
  }

  /**
   * The smallest plan that was found.
   *
   * @param idleSteps the ids of steps that probably had no effect
   */
  static Plan shrink(Plan plan, Set<Integer> idleSteps, Oracle oracle)
      throws IOException, InterruptedException {
    return new Shrinker(plan, oracle).shrink(idleSteps);
  }

  private Plan shrink(Set<Integer> idleSteps) throws IOException, InterruptedException {
    dropLeadingSteps(idleSteps);
    for (int size = best.steps().size() / 4;
        size > 1;
        size = Math.min(size / 2, best.steps().size() / 4)) {
      tryDropping(chunks(size));
    }
    boolean smaller = true;
    while (smaller) {
      smaller = tryDropping(chunks(1)) || tryDropping(faultAndEndPairs());
    }
    Plan brisk = withoutIdleTime(best);
    if (!brisk.equals(best)) {
      adoptSmallest(oracle.findFailing(List.of(brisk)));
    }
    return best;
  }

  /** A run ends at its fault, so the cause is usually in the last steps that ran. */
  private void dropLeadingSteps(Set<Integer> idleSteps) throws IOException, InterruptedException {
    List<DrawnStep> active = without(idleSteps).steps();
    List<Plan> candidates = new ArrayList<>();
    for (int kept = 4; kept < active.size(); kept += Math.max(3, kept / 2)) {
      candidates.add(best.withSteps(active.subList(active.size() - kept, active.size())));
    }
    if (active.size() < best.steps().size()) {
      candidates.add(best.withSteps(active));
    }
    adoptSmallest(oracle.findFailing(candidates.stream().filter(Plan::isValid).toList()));
  }

  private List<Set<Integer>> chunks(int size) {
    List<Set<Integer>> chunks = new ArrayList<>();
    List<DrawnStep> steps = best.steps();
    for (int from = 0; from < steps.size(); from += size) {
      chunks.add(ids(steps.subList(from, Math.min(steps.size(), from + size))));
    }
    return chunks;
  }

  /** A fault and the step that ends it can only go together. Such steps have the same target. */
  private List<Set<Integer>> faultAndEndPairs() {
    List<Set<Integer>> pairs = new ArrayList<>();
    List<DrawnStep> steps = best.steps();
    for (int i = 0; i < steps.size(); i++) {
      DrawnStep fault = steps.get(i);
      steps.stream()
          .skip(i + 1L)
          .filter(later -> isEndOfFault(later, fault))
          .findFirst()
          .ifPresent(end -> pairs.add(ImmutableSet.of(fault.id(), end.id())));
    }
    return pairs;
  }

  private static boolean isEndOfFault(DrawnStep later, DrawnStep fault) {
    return switch (later.word()) {
      case "start" -> fault.word().equals("kill") || fault.word().equals("stop");
      case "rejoin" -> fault.word().equals("isolate");
      case "unfreeze" -> fault.word().equals("freeze");
      case "rearm" -> fault.word().equals("heal-all");
      default -> Integer.valueOf(fault.id()).equals(later.fields().get(DrawnStep.REVERTED));
    };
  }

  /** Tries the plan without each group, then without several that were each dispensable. */
  private boolean tryDropping(List<Set<Integer>> groups) throws IOException, InterruptedException {
    List<Plan> failing =
        oracle.findFailing(groups.stream().map(this::without).filter(Plan::isValid).toList());
    if (failing.isEmpty()) {
      return false;
    }
    List<Plan> combined = new ArrayList<>();
    Set<Integer> dropped = new HashSet<>();
    for (Plan each : failing) {
      Set<Integer> gone = ids(best.steps());
      gone.removeAll(ids(each.steps()));
      boolean first = dropped.isEmpty();
      if (dropped.addAll(gone) && !first && without(dropped).isValid()) {
        combined.add(without(dropped));
      }
    }
    adoptSmallest(failing);
    adoptSmallest(oracle.findFailing(combined));
    return true;
  }

  private void adoptSmallest(List<Plan> failing) throws IOException {
    if (!failing.isEmpty()) {
      best = failing.stream().min(Comparator.comparingInt(Plan::size)).orElseThrow();
      oracle.onImproved(best);
    }
  }

  private Plan without(Set<Integer> ids) {
    return best.withSteps(best.steps().stream().filter(step -> !ids.contains(step.id())).toList());
  }

  private static Set<Integer> ids(List<DrawnStep> steps) {
    return steps.stream().map(DrawnStep::id).collect(Collectors.toCollection(HashSet::new));
  }

  /** Moves steps forward where no timed fault is active, so that overlaps stay as they are. */
  private static Plan withoutIdleTime(Plan plan) {
    List<DrawnStep> steps = new ArrayList<>();
    long savedMs = 0;
    long busyUntilMs = 0;
    for (DrawnStep step : plan.steps()) {
      long gapMs = step.atMs() - busyUntilMs;
      savedMs +=
          Math.max(0, gapMs)
              - Math.clamp(gapMs, 0, steps.isEmpty() ? FIRST_STEP_MS : LONGEST_GAP_MS);
      steps.add(step.at(step.atMs() - savedMs));
      busyUntilMs = Math.max(busyUntilMs, step.endMs());
    }
    return plan.withSteps(steps);
  }
}
