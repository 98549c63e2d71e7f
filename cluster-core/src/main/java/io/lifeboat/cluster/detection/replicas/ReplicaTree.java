package io.lifeboat.cluster.detection.replicas;

import com.google.common.primitives.Longs;
import io.lifeboat.cluster.storage.keyvalue.LeafDigests;
import io.lifeboat.cluster.storage.keyvalue.StateSummary;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of one replica at a mark in the log: the digests of all its leaves, and the entries of
 * some.
 *
 * @param entries by leaf. A comparison reads the leaves in which the replicas differ, and those
 *     with a value that is known to be wrong
 */
public record ReplicaTree(
    StateSummary summary, MerkleTree tree, Map<Integer, Map<String, Versioned>> entries) {
  /** A tree without entries. */
  public static ReplicaTree of(StateSummary summary) {
    return new ReplicaTree(summary, MerkleTree.of(Longs.toArray(summary.leaves())), Map.of());
  }

  public ReplicaTree withEntries(Map<String, Versioned> read) {
    Map<Integer, Map<String, Versioned>> byLeaf = new HashMap<>();
    read.forEach((key, entry) ->
        byLeaf.computeIfAbsent(LeafDigests.leafOf(key), _ -> new HashMap<>()).put(key, entry));
    return new ReplicaTree(summary, tree, byLeaf);
  }

  public long index() {
    return summary.index();
  }

  public String root() {
    return tree.root();
  }

  /** Whether every entry still has the checksum with which it was applied. */
  public boolean hasIntactMemory() {
    return summary.corruptedEntries().isEmpty();
  }

  Set<String> keysIn(int leaf) {
    return entries.getOrDefault(leaf, Map.of()).keySet();
  }

  @Nullable Versioned get(String key) {
    return entries.getOrDefault(LeafDigests.leafOf(key), Map.of()).get(key);
  }
}
