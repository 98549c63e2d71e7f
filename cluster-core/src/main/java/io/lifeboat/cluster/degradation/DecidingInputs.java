package io.lifeboat.cluster.degradation;

import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.HealthInput;
import io.lifeboat.cluster.model.RequestClass;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Why a policy gives its current answer for each class. A script gives no reasons, so at each
 * change it is asked again with one input after the other at its old value.
 */
public record DecidingInputs(
    Health health, PolicyTable table, Map<RequestClass, DecisionBasis> bases) {
  private static final Logger LOG = LoggerFactory.getLogger(DecidingInputs.class);

  /** A script, or the built-in rules. */
  @FunctionalInterface
  public interface Rules {
    PolicyTable table(Health health) throws PolicyFaultException;
  }

  public DecidingInputs {
    bases = Map.copyOf(bases);
  }

  /**
   * Explains the table that the rules have given for this measurement.
   *
   * @param last the explanation of their previous table; null if this is their first
   */
  public static DecidingInputs of(
      Rules rules, Health health, PolicyTable table, @Nullable DecidingInputs last) {
    if (last != null && last.table.equals(table)) {
      return new DecidingInputs(health, table, last.bases);
    }
    List<RequestClass> changed =
        RequestClass.values().stream()
            .filter(each -> last == null || last.table.treatment(each) != table.treatment(each))
            .toList();
    Health before = last == null ? health.asIdle() : last.health;
    DecisionBasis basis =
        new DecisionBasis(
            last == null ? null : before,
            health,
            Arrays.stream(HealthInput.values())
                .filter(input -> !input.revert(health, before).equals(health))
                .filter(input -> differs(rules, input.revert(health, before), table, changed))
                .toList());
    Map<RequestClass, DecisionBasis> bases = new HashMap<>(last == null ? Map.of() : last.bases);
    changed.forEach(each -> bases.put(each, basis));
    return new DecidingInputs(health, table, bases);
  }

  private static boolean differs(
      Rules rules, Health supposed, PolicyTable table, List<RequestClass> classes) {
    try {
      PolicyTable other = rules.table(supposed);
      return classes.stream().anyMatch(each -> other.treatment(each) != table.treatment(each));
    } catch (PolicyFaultException e) {
      // Only a real measurement can fault a policy.
      LOG.debug("The policy has no answer for {}", supposed, e);
      return false;
    }
  }

  public DecisionBasis basisOf(RequestClass request) {
    return Objects.requireNonNull(bases.get(request));
  }
}
