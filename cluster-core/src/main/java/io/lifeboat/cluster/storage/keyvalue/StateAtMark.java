package io.lifeboat.cluster.storage.keyvalue;

import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A replica's state right after it applied a mark. It stays in the replica's process until the mark
 * is forgotten, and only what is asked for leaves it.
 */
public interface StateAtMark {
  /**
   * Recomputes its digests.
   *
   * @param executor does the work if the state is in this process
   */
  CompletableFuture<StateSummary> summarize(Executor executor);

  /** The entries in these {@linkplain LeafDigests leaves}, as they are in memory. */
  CompletableFuture<SortedMap<String, Versioned>> read(Set<Integer> leaves, Executor executor);
}
