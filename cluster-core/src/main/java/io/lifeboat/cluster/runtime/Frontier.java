package io.lifeboat.cluster.runtime;

import java.util.Collection;

/** The newest index that every replica has reached which keeps up with the others. */
final class Frontier {
  private long newestBefore;

  /** A replica keeps up if it has reached what the most advanced one had at the previous call. */
  long advance(Collection<Long> lastIndices) {
    long required = newestBefore;
    newestBefore = lastIndices.stream().max(Long::compare).orElse(0L);
    return lastIndices.stream()
        .filter(index -> index >= required)
        .min(Long::compare)
        .orElse(newestBefore);
  }
}
