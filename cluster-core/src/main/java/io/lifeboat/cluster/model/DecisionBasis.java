package io.lifeboat.cluster.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a policy changed its answer.
 *
 * @param before the last measurement with the old answer; null if other rules gave that answer
 * @param inputs those that decide the change: with one of them at its old value, the policy answers
 *     differently. Without an old answer, the old value is that of an idle, healthy cluster. Empty
 *     if no single input decides
 */
public record DecisionBasis(@Nullable Health before, Health after, List<HealthInput> inputs) {
  public DecisionBasis {
    inputs = List.copyOf(inputs);
  }

  /** The first answer of rules that have just taken over. */
  public static DecisionBasis ofNewRules(Health health) {
    return new DecisionBasis(null, health, List.of());
  }
}
