package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyEngine;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyReview;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.console.application.state.DegradationState.HealthSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks and evaluates policies. Any call may take seconds, so use it only on its own thread, never
 * on the window's. The last policies stay loaded, because loading takes longer than evaluating.
 */
final class PolicyEvaluator {
  private static final int MAX_LOADED = 4;

  /** A policy that always needs its whole limit is not evaluated with all measurements. */
  private static final long MAX_RECORDED_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final PolicyEngine engine;
  private final LongSupplier nanoTime;
  private final Map<Draft, Policy> loaded = new LinkedHashMap<>(8, 0.75f, true);

  /**
   * Creates a bench with no policies loaded.
   *
   * @param nanoTime the clock
   */
  PolicyEvaluator(PolicyEngine engine, LongSupplier nanoTime) {
    this.engine = engine;
    this.nanoTime = nanoTime;
  }

  /** Compares two texts on one measurement. The second text may be null. */
  record EvaluationRequest(Draft mine, @Nullable Draft other, Health health) {}

  /** Compares two texts on many measurements. */
  record BatchRequest(Draft mine, Draft other, List<HealthSnapshot> healths) {
    BatchRequest {
      healths = List.copyOf(healths);
    }
  }

  /** The errors, in line order; empty for a valid text. */
  List<DraftFault> check(Draft draft) {
    return engine.check(draft.source()).stream().map(DraftFault::of).toList();
  }

  PolicyReview review(Draft draft) {
    return engine.review(draft.source());
  }

  PolicyComparison compare(EvaluationRequest question) {
    Draft other = question.other();
    return new PolicyComparison(
        question.health(),
        evaluate(question.mine(), question.health()),
        other == null ? null : evaluate(other, question.health()));
  }

  /**
   * Evaluates all measurements, or as many as possible in five seconds. Equal ones are evaluated
   * once.
   */
  List<RecordedTick> compare(BatchRequest question) {
    Map<Health, PolicyComparison> asked = new HashMap<>();
    List<RecordedTick> ticks = new ArrayList<>();
    long start = nanoTime.getAsLong();
    for (HealthSnapshot timed : question.healths()) {
      if (!ticks.isEmpty() && nanoTime.getAsLong() - start > MAX_RECORDED_NANOS) {
        break;
      }
      Health health = timed.health();
      PolicyComparison comparison = asked.get(health);
      if (comparison == null) {
        comparison = compare(new EvaluationRequest(question.mine(), question.other(), health));
        asked.put(health, comparison);
      }
      ticks.add(new RecordedTick(timed.atMicros(), comparison));
    }
    return List.copyOf(ticks);
  }

  private PolicyResults evaluate(Draft draft, Health health) {
    try {
      return PolicyResults.of(PolicyTable.of(loadPolicy(draft), health));
    } catch (PolicyFaultException e) {
      PolicyFault.Kind kind = e.fault().kind();
      if (kind.isBudget() || kind == PolicyFault.Kind.ENGINE) {
        unload(draft);
      }
      return PolicyResults.failed(DraftFault.of(e.fault()));
    }
  }

  private Policy loadPolicy(Draft draft) throws PolicyFaultException {
    Policy policy = loaded.get(draft);
    if (policy == null) {
      policy = engine.load(draft.source());
      loaded.put(draft, policy);
      if (loaded.size() > MAX_LOADED) {
        unload(loaded.keySet().iterator().next());
      }
    }
    return policy;
  }

  /**
   * Unloads a policy. Also used for policies that had to be stopped, because they may have been
   * abandoned.
   */
  private void unload(Draft draft) {
    Policy policy = loaded.remove(draft);
    if (policy != null) {
      policy.close();
    }
  }

  /** Closes the loaded policies. */
  void close() {
    List.copyOf(loaded.keySet()).forEach(this::unload);
  }
}
