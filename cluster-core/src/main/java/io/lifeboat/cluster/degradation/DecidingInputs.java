package io.lifeboat.cluster.degradation;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.model.DecisionBasis;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.HealthInput;
import io.lifeboat.cluster.model.RequestClass;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Why a policy gives its current answer. A script gives no reasons, so it is asked again without
 * one input after the other. An input is a reason only if its absence changes the answer.
 *
 * @param bases why the answer for each class last changed
 * @param reasons for each switch that the answer turns on, inputs without which it would be off now
 */
public record DecidingInputs(
    Health health,
    PolicyTable table,
    Map<RequestClass, DecisionBasis> bases,
    Map<DegradeSwitch, List<HealthInput>> reasons) {
  private static final Logger LOG = LoggerFactory.getLogger(DecidingInputs.class);
  private static final List<HealthInput> INPUTS = List.of(HealthInput.values());

  /** A script, or the built-in rules. */
  @FunctionalInterface
  public interface Rules {
    PolicyTable table(Health health) throws PolicyFaultException;
  }

  public DecidingInputs {
    bases = ImmutableMap.copyOf(bases);
    reasons = ImmutableMap.copyOf(reasons);
  }

  /**
   * Explains the table that the rules have given for this measurement.
   *
   * @param last the explanation of their previous table; null if this is their first
   */
  public static DecidingInputs of(
      Rules rules, Health health, PolicyTable table, @Nullable DecidingInputs last) {
    Suppositions suppositions = new Suppositions(rules, health, table, new HashMap<>());
    Map<DegradeSwitch, List<HealthInput>> reasons = new HashMap<>();
    for (DegradeSwitch each : switchesOn(table, health)) {
      BiPredicate<PolicyTable, Health> isOff =
          (other, supposed) -> !switchesOn(other, supposed).contains(each);
      // This runs at every tick, so the search starts again only if no known reason holds.
      List<HealthInput> known =
          last == null ? List.of() : last.reasons.getOrDefault(each, List.of());
      List<HealthInput> holding = suppositions.deciding(known, health.asIdle(), isOff);
      reasons.put(
          each,
          holding.isEmpty() ? suppositions.deciding(INPUTS, health.asIdle(), isOff) : holding);
    }
    Map<RequestClass, DecisionBasis> bases = new HashMap<>(last == null ? Map.of() : last.bases);
    RequestClass.values().stream()
        .filter(each -> last == null || last.table.treatment(each) != table.treatment(each))
        .collect(Collectors.groupingBy(each -> isRelaxed(each, table, last)))
        .forEach((isRelaxed, classes) -> {
          // A recovery explains better service, but never a restriction that it has uncovered.
          Health without = last != null && isRelaxed ? last.health : health.asIdle();
          List<HealthInput> inputs =
              suppositions.deciding(
                  INPUTS,
                  without,
                  (other, _) ->
                      classes.stream()
                          .anyMatch(each -> other.treatment(each) != table.treatment(each)));
          DecisionBasis basis =
              new DecisionBasis(last == null ? null : last.health, health, inputs);
          classes.forEach(each -> bases.put(each, basis));
        });
    return new DecidingInputs(health, table, bases, reasons);
  }

  private static boolean isRelaxed(
      RequestClass request, PolicyTable table, @Nullable DecidingInputs last) {
    return last != null && table.treatment(request).compareTo(last.table.treatment(request)) < 0;
  }

  private static Set<DegradeSwitch> switchesOn(PolicyTable table, Health health) {
    return DegradeSwitches.activeSwitches(Decisions.decide(table, null, Map.of(), health));
  }

  /** Asks the rules about measurements that differ from the real one, and about each only once. */
  private record Suppositions(
      Rules rules, Health health, PolicyTable table, Map<Health, PolicyTable> answers) {

    /** The candidates that change the answer if they alone have their value in {@code without}. */
    List<HealthInput> deciding(
        List<HealthInput> candidates, Health without, BiPredicate<PolicyTable, Health> isChanged) {
      return candidates.stream()
          .filter(input -> {
            Health supposed = input.revert(health, without);
            return !supposed.equals(health)
                && isChanged.test(answers.computeIfAbsent(supposed, this::ask), supposed);
          })
          .toList();
    }

    private PolicyTable ask(Health supposed) {
      try {
        return rules.table(supposed);
      } catch (PolicyFaultException e) {
        // Only a real measurement can fault a policy.
        LOG.debug("The policy has no answer for {}", supposed, e);
        return table;
      }
    }
  }

  public DecisionBasis basisOf(RequestClass request) {
    return Objects.requireNonNull(bases.get(request));
  }
}
