package io.lifeboat.cluster.checker.linearizability;

import java.util.Arrays;

/** How often each of the {@link UnansweredEffects} was used in one order, by number. */
final class SpentEffects {
  static final SpentEffects NONE = new SpentEffects(new int[0]);

  private final int[] sorted;

  private SpentEffects(int[] sorted) {
    this.sorted = sorted;
  }

  SpentEffects with(int effect) {
    int[] more = Arrays.copyOf(sorted, sorted.length + 1);
    int at = sorted.length;
    for (; at > 0 && more[at - 1] > effect; at--) {
      more[at] = more[at - 1];
    }
    more[at] = effect;
    return new SpentEffects(more);
  }

  int countOf(int effect) {
    int times = 0;
    for (int one : sorted) {
      times += one == effect ? 1 : 0;
    }
    return times;
  }

  /** Whether the other set has used each effect at least as often. */
  boolean isSubsetOf(SpentEffects other) {
    int found = 0;
    for (int at = 0; at < other.sorted.length && found < sorted.length; at++) {
      found += other.sorted[at] == sorted[found] ? 1 : 0;
    }
    return found == sorted.length;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SpentEffects spent && Arrays.equals(sorted, spent.sorted);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(sorted);
  }
}
