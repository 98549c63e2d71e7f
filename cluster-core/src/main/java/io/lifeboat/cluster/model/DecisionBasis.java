package io.lifeboat.cluster.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a policy changed its answer.
 *
 * @param before the last measurement with the old answer; null if other rules gave that answer
 * @param inputs those without which the policy answers differently. For a restriction, that is with
 *     the value of an idle, healthy cluster; for better service, with the old value. Empty if no
 *     single input decides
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
