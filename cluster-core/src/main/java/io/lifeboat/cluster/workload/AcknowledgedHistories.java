package io.lifeboat.cluster.workload;

import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The acknowledged writes of each history that the store has had. A snapshot may come from any of
 * them, and they use the same versions for different writes, so values show which one it is.
 */
final class AcknowledgedHistories {
  /** Later writes of a history are recognised by their versions alone. */
  private static final int MAX_VALUES = 50_000;

  private final List<Branch> branches = new ArrayList<>(List.of(new Branch(0, 0)));
  private final Set<String> keys = new HashSet<>();

  private static final class Branch {
    /** How many acknowledged writes it has taken over from earlier histories. */
    final long inherited;

    final int mostValues;
    final AcknowledgedIndices indices = new AcknowledgedIndices();
    final NavigableMap<Long, Integer> valueHashes = new TreeMap<>();

    Branch(long inherited, int mostValues) {
      this.inherited = inherited;
      this.mostValues = mostValues;
    }

    boolean wrote(Versioned entry) {
      Integer hash = valueHashes.get(entry.version());
      return hash == null ? indices.contains(entry.version()) : hash == entry.value().hashCode();
    }
  }

  AcknowledgedIndices current() {
    return branches.getLast().indices;
  }

  Set<String> keys() {
    return Set.copyOf(keys);
  }

  void add(String key, String value, OperationResult result) {
    Branch branch = branches.getLast();
    keys.add(key);
    branch.indices.add(key, value, result);
    if (result instanceof OperationResult.Ok(Versioned entry, _, _)
        && entry != null
        && branch.valueHashes.size() < branch.mostValues) {
      branch.valueHashes.put(entry.version(), value.hashCode());
    }
  }

  /**
   * Starts another history.
   *
   * @param found what it starts with, for the {@link #keys}
   * @return how many acknowledged writes of all histories it lacks
   */
  long restart(Collection<Versioned> found) {
    Branch source =
        branches.reversed().stream()
            .filter(branch -> found.stream().anyMatch(branch::wrote))
            .findFirst()
            .orElse(branches.getFirst());
    long newest =
        found.stream()
            .filter(entry -> source.wrote(entry) || !source.indices.contains(entry.version()))
            .mapToLong(Versioned::version)
            .max()
            .orElse(0);
    long kept = source.inherited + source.indices.countUpTo(newest);
    branches.add(new Branch(kept, MAX_VALUES));
    return branches.stream().mapToLong(branch -> branch.indices.count()).sum() - kept;
  }
}
