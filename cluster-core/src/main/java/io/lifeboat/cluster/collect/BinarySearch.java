package io.lifeboat.cluster.collect;

import java.util.function.IntPredicate;

/** Searches sorted data by its indices. */
public final class BinarySearch {
  private BinarySearch() {}

  /**
   * The first index in a range that matches, or the end of the range if none does.
   *
   * @param to exclusive
   * @param matches false up to some index, and true from there on
   */
  public static int first(int from, int to, IntPredicate matches) {
    int low = from;
    int high = to;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (matches.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
