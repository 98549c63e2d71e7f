package io.lifeboat.cluster.checker.linearizability;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One way in which the operations so far may have taken effect.
 *
 * @param known false while any value is possible, at the start of an incomplete history
 * @param value what the key holds now; null for absent
 * @param used the open operations whose effect already took place and was seen
 * @param free the open operations that may end without any further change: reads that saw their
 *     value, and writes that may have taken effect unnoticed
 * @param spent the writes without a known outcome that took place
 */
record SearchState(
    boolean known, @Nullable String value, Slots used, Slots free, SpentEffects spent) {

  static SearchState initial(StartingValue startingValue) {
    boolean known = startingValue == StartingValue.ABSENT;
    return new SearchState(known, null, Slots.NONE, Slots.NONE, SpentEffects.NONE);
  }

  boolean hasValue(@Nullable String other) {
    return known && Objects.equals(value, other);
  }

  /** Whether this open operation needs no further change. */
  boolean isDone(int slot) {
    return used.has(slot) || free.has(slot);
  }

  SearchState withValue(@Nullable String next) {
    return new SearchState(true, next, used, free, spent);
  }

  SearchState withUsed(int slot) {
    return new SearchState(known, value, used.with(slot), free.without(slot), spent);
  }

  SearchState withFree(Slots all) {
    return new SearchState(known, value, used, all, spent);
  }

  SearchState withSpentEffect(int effect) {
    return withSpent(spent.with(effect));
  }

  SearchState withSpent(SpentEffects other) {
    return new SearchState(known, value, used, free, other);
  }

  /** Forgets an operation that has ended. */
  SearchState without(int slot) {
    return new SearchState(known, value, used.without(slot), free.without(slot), spent);
  }

  /**
   * The part of the state that two configurations must share to be comparable with {@link
   * #subsumes}.
   */
  SearchState core() {
    return new SearchState(known, value, used, Slots.NONE, SpentEffects.NONE);
  }

  /**
   * Whether this configuration allows everything that the other one, with the same core, allows.
   */
  boolean subsumes(SearchState other) {
    return other.free.isSubsetOf(free) && spent.isSubsetOf(other.spent);
  }
}
