package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.model.RequestClass;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The time per decision, measured sequentially after a warm-up. */
record DecisionCost(int decisions, double medianMicros, double p99Micros) {
  private static final int DECISIONS = 9_000;
  private static final long MAX_MEASURE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** The most that one decision counts towards that time, so that a stall does not use it up. */
  private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final double NANOS_PER_MICRO = 1_000;
  private static final double P99 = 0.99;

  /**
   * Cycles through all request classes and samples for at most a quarter of a second. The first
   * third warms up.
   */
  static DecisionCost measure(Policy policy) throws PolicyFaultException {
    SampleHealth[] samples = SampleHealth.values();
    List<RequestClass> requests = RequestClass.values();
    long[] nanos = new long[DECISIONS];
    int made = 0;
    for (long spent = 0; made < DECISIONS && spent < MAX_MEASURE_NANOS; made++) {
      RequestClass request = requests.get(made % requests.size());
      SampleHealth sample = samples[made / requests.size() % samples.length];
      long start = System.nanoTime();
      policy.decide(request, sample.health());
      nanos[made] = System.nanoTime() - start;
      spent += Math.min(nanos[made], MAX_STEP_NANOS);
    }
    long[] sorted = Arrays.copyOfRange(nanos, made / 3, made);
    Arrays.sort(sorted);
    return new DecisionCost(
        sorted.length,
        sorted[sorted.length / 2] / NANOS_PER_MICRO,
        sorted[(int) (P99 * (sorted.length - 1))] / NANOS_PER_MICRO);
  }
}
