package io.lifeboat.cluster.keyvalue;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** Entries with the digests of their parts, and the keys of each part. */
public final class HashedState {
  private final NavigableMap<String, Versioned> entries;
  private final LeafDigests leafDigests = new LeafDigests();
  private final String[] keysByLeaf;
  private long cost;
  private final List<ChangedEntry> changed = new ArrayList<>();

  /**
   * For each leaf, the position of its first key in {@link #keysByLeaf}, followed by the end
   * position.
   */
  private final int[] startOffsets = new int[LeafDigests.LEAVES + 1];

  /**
   * @param entries must not be modified afterwards
   */
  HashedState(NavigableMap<String, ChecksummedEntry> entries) {
    this.entries = Maps.transformValues(entries, ChecksummedEntry::entry);
    int[] leaf = new int[entries.size()];
    int i = 0;
    for (var each : entries.entrySet()) {
      ChecksummedEntry kept = each.getValue();
      if (!kept.isIntact(each.getKey())) {
        changed.add(ChangedEntry.of(each.getKey(), kept));
      }
      leaf[i] = leafDigests.add(each.getKey(), kept.entry());
      cost += kept.cost(each.getKey());
      startOffsets[leaf[i] + 1]++;
      i++;
    }
    for (int n = 0; n < LeafDigests.LEAVES; n++) {
      startOffsets[n + 1] += startOffsets[n];
    }
    keysByLeaf = new String[leaf.length];
    int[] next = startOffsets.clone();
    i = 0;
    for (String key : entries.keySet()) {
      keysByLeaf[next[leaf[i]]++] = key;
      i++;
    }
  }

  public long[] leaves() {
    return leafDigests.leaves();
  }

  long total() {
    return leafDigests.total();
  }

  /** The keys of one leaf, in order. */
  public List<String> keysIn(int leaf) {
    return Arrays.asList(keysByLeaf).subList(startOffsets[leaf], startOffsets[leaf + 1]);
  }

  public @Nullable Versioned get(String key) {
    return entries.get(key);
  }

  public NavigableMap<String, Versioned> entries() {
    return entries;
  }

  /**
   * The entries that were changed after they were applied. The digest includes them as they are.
   */
  public List<ChangedEntry> corruptedEntries() {
    return List.copyOf(changed);
  }

  /** The work of reading all entries, in characters. */
  public long cost() {
    return cost;
  }

  public int size() {
    return keysByLeaf.length;
  }
}
