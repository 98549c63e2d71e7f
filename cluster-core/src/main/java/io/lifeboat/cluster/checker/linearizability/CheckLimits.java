package io.lifeboat.cluster.checker.linearizability;

import java.time.Duration;

/**
 * How much a judgement may cost. The problem is NP-complete, so there are histories that no checker
 * can judge in a reasonable time; the verdict on them is <em>not known</em>.
 *
 * @param configurations how many configurations may be examined for one key: possible values
 *     together with what is already placed in the order
 * @param time how long the whole judgement may take
 */
public record CheckLimits(long configurations, Duration time) {
  /** Enough for every history of the built-in load; needs at most a few hundred megabytes. */
  public static final CheckLimits STANDARD = new CheckLimits(2_000_000, Duration.ofSeconds(30));

  public CheckLimits {
    if (configurations < 1 || time.isNegative() || time.isZero()) {
      throw new IllegalArgumentException("limits must be positive");
    }
  }
}
