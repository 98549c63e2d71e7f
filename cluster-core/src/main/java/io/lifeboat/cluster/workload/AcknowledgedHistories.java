package io.lifeboat.cluster.workload;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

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

    final Map<String, LastWrite> lastWrites = new HashMap<>();

    /** The writes to keys that are not read, whose loss only an earlier loss can prove. */
    final AcknowledgedIndices unseen = new AcknowledgedIndices();

    Branch(long inherited, int mostValues) {
      this.inherited = inherited;
      this.mostValues = mostValues;
    }

    /** An absent key may have been deleted, so it proves no loss of the writes before a delete. */
    boolean isLossProved(long newest, Set<String> present) {
      return lastWrites.entrySet().stream()
          .anyMatch(each ->
              each.getValue().version > newest
                  && (!each.getValue().isDelete || present.contains(each.getKey())));
    }

    long countKept(long newest, Set<String> present) {
      long last = newest;
      while (unseen.contains(last + 1)) {
        last++;
      }
      return isLossProved(newest, present) ? indices.countUpTo(last) : indices.count();
    }

    boolean wrote(Versioned entry) {
      Integer hash = valueHashes.get(entry.version());
      return hash == null ? indices.contains(entry.version()) : hash == entry.value().hashCode();
    }
  }

  private record LastWrite(long version, boolean isDelete) {}

  AcknowledgedIndices current() {
    return branches.getLast().indices;
  }

  Set<String> keys() {
    return ImmutableSet.copyOf(keys);
  }

  /**
   * @param value null for a delete
   * @param isFollowed whether the key becomes one of the {@link #keys}
   */
  void add(String key, @Nullable String value, OperationResult result, boolean isFollowed) {
    Branch branch = branches.getLast();
    if (isFollowed) {
      keys.add(key);
    }
    branch.indices.add(key, value, result);
    if (!(result instanceof OperationResult.Ok(Versioned entry, _, _)) || entry == null) {
      return;
    }
    if (isFollowed) {
      branch.lastWrites.merge(
          key,
          new LastWrite(entry.version(), value == null),
          (one, other) -> one.version > other.version ? one : other);
    } else {
      branch.unseen.set(entry.version());
    }
    if (branch.valueHashes.size() < branch.mostValues) {
      branch.valueHashes.put(entry.version(), Objects.hashCode(value));
    }
  }

  /**
   * Starts another history.
   *
   * @param entries what it starts with, for the {@link #keys}
   * @return how many acknowledged writes of all histories it lacks
   */
  long restart(Map<String, Versioned> entries) {
    Collection<Versioned> found = entries.values();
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
    long kept = source.inherited + source.countKept(newest, entries.keySet());
    branches.add(new Branch(kept, MAX_VALUES));
    return branches.stream().mapToLong(branch -> branch.indices.count()).sum() - kept;
  }
}
