package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The effects of writes whose outcome is not known: each may take place once, at any later moment,
 * or never. Equal ones are interchangeable, so they are counted and not distinguished.
 */
final class UnansweredEffects {

  /** The effect of one unanswered write. */
  record Effect(ClientAction action, @Nullable String argument, @Nullable String expected) {}

  private final List<Effect> effects = new ArrayList<>();

  /** For each effect, the positions of its operations among all that were added. */
  private final List<List<Integer>> available = new ArrayList<>();

  private final Map<Effect, Integer> numbers = new HashMap<>();
  private final Set<Optional<String>> expected = new HashSet<>();
  private boolean hasAppends;
  private int total;
  private boolean repeatable;

  /**
   * Lets each effect take place any number of times. This allows more orders and needs no counting.
   */
  static UnansweredEffects asRepeatable() {
    UnansweredEffects effects = new UnansweredEffects();
    effects.repeatable = true;
    return effects;
  }

  SearchState spend(int number, SearchState configuration) {
    return repeatable ? configuration : configuration.withSpentEffect(number);
  }

  void add(ClientOperation operation) {
    ClientAction action = operation.action();
    add(
        new Effect(
            action == ClientAction.DELETE ? ClientAction.WRITE : action,
            action == ClientAction.DELETE ? null : operation.argument(),
            action == ClientAction.COMPARE_AND_SET ? operation.expected() : null));
  }

  private void add(Effect effect) {
    Integer number = numbers.putIfAbsent(effect, effects.size());
    if (number == null) {
      effects.add(effect);
      available.add(new ArrayList<>(List.of(total)));
    } else {
      available.get(number).add(total);
    }
    total++;
    hasAppends |= effect.action() == ClientAction.APPEND;
    if (effect.action() == ClientAction.COMPARE_AND_SET) {
      expected.add(Optional.ofNullable(effect.expected()));
    }
  }

  /** Whether one of them would take effect on a key that holds this value. */
  boolean canChange(@Nullable String value) {
    return hasAppends || expected.contains(Optional.ofNullable(value));
  }

  /** How many different effects there are; they are numbered from 0. */
  int distinctCount() {
    return effects.size();
  }

  /** How many operations there are. */
  int total() {
    return total;
  }

  Effect effect(int number) {
    return effects.get(number);
  }

  /** Whether all effects only append, so that none can replace a text. */
  boolean areAllAppends() {
    return effects.stream().allMatch(effect -> effect.action() == ClientAction.APPEND);
  }

  /** The number of the plain write of this value, or -1. */
  int indexOfWrite(@Nullable String value) {
    return numbers.getOrDefault(new Effect(ClientAction.WRITE, value, null), -1);
  }

  /** Whether a plain write of this value is still unused in this configuration. */
  boolean mayWrite(@Nullable String value, SearchState configuration) {
    int number = indexOfWrite(value);
    return number >= 0 && isAvailable(number, configuration, total);
  }

  /** Whether all of them are plain writes of different values. */
  boolean areUniqueWrites() {
    return !hasAppends && expected.isEmpty() && total == effects.size();
  }

  /** Returns a copy without the effects that all these configurations used. */
  UnansweredEffects without(SpentEffects spent) {
    UnansweredEffects rest = new UnansweredEffects();
    for (int number = 0; number < effects.size(); number++) {
      int left = available.get(number).size() - spent.countOf(number);
      for (int times = 0; times < left; times++) {
        rest.add(effects.get(number));
      }
    }
    return rest;
  }

  /** Whether one of the first {@code added} operations has this effect and is still unused. */
  boolean isAvailable(int number, SearchState configuration, int added) {
    int spent = configuration.spent().countOf(number);
    List<Integer> places = available.get(number);
    return spent < places.size() && places.get(spent) < added;
  }
}
