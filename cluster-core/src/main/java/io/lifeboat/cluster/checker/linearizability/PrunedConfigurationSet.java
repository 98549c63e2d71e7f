package io.lifeboat.cluster.checker.linearizability;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A set of configurations that drops redundant ones. A configuration is redundant if another one
 * allows at least as much.
 */
final class PrunedConfigurationSet {
  private final Map<SearchState, List<SearchState>> byCore = new HashMap<>();
  private int size;

  /** Adds a configuration; false when another one already allows everything that it allows. */
  boolean add(SearchState state) {
    List<SearchState> alike = byCore.computeIfAbsent(state.core(), core -> new ArrayList<>(1));
    for (SearchState other : alike) {
      if (other.subsumes(state)) {
        return false;
      }
    }
    size -= alike.size();
    alike.removeIf(state::subsumes);
    alike.add(state);
    size += alike.size();
    return true;
  }

  Collection<SearchState> all() {
    List<SearchState> all = new ArrayList<>(size);
    byCore.values().forEach(all::addAll);
    return all;
  }
}
