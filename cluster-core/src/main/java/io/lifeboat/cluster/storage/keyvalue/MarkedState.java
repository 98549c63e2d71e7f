package io.lifeboat.cluster.storage.keyvalue;

import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The entries in one replica's memory right after it applied a mark, with their checksums.
 * Immutable.
 *
 * @param index the index of the mark
 * @param runningDigest the replica's incremental digest at that index
 * @param bytes what the entries count against the quota
 */
public record MarkedState(
    long index, long runningDigest, long bytes, NavigableMap<String, ChecksummedEntry> entries)
    implements StateAtMark {
  private static final int MAX_CORRUPTED = 256;

  public MarkedState {
    entries = Collections.unmodifiableNavigableMap(new TreeMap<>(entries));
  }

  public StateSummary summarize() {
    LeafDigests digests = new LeafDigests();
    List<ChangedEntry> corrupted = new ArrayList<>();
    long cost = 0;
    for (Map.Entry<String, ChecksummedEntry> each : entries.entrySet()) {
      ChecksummedEntry kept = each.getValue();
      if (!kept.isIntact(each.getKey()) && corrupted.size() < MAX_CORRUPTED) {
        corrupted.add(ChangedEntry.of(each.getKey(), kept));
      }
      digests.add(each.getKey(), kept);
      cost += kept.cost(each.getKey());
    }
    return new StateSummary(
        index,
        Longs.asList(digests.leaves()),
        entries.size(),
        cost,
        corrupted,
        digests.total() - runningDigest);
  }

  /**
   * The next entries in these leaves, in the order of their keys; none at the end.
   *
   * @param after the last key that was read, or null
   * @param maxCost ends the page after the entry that reaches it
   */
  public List<KeyValueEntry> page(Set<Integer> leaves, @Nullable String after, long maxCost) {
    List<KeyValueEntry> page = new ArrayList<>();
    long cost = 0;
    for (var each : (after == null ? entries : entries.tailMap(after, false)).entrySet()) {
      if (cost >= maxCost) {
        break;
      }
      if (leaves.contains(LeafDigests.leafOf(each.getKey()))) {
        page.add(new KeyValueEntry(each.getKey(), each.getValue().entry()));
        cost += each.getValue().cost(each.getKey());
      }
    }
    return page;
  }

  public SortedMap<String, Versioned> read(Set<Integer> leaves) {
    SortedMap<String, Versioned> found = new TreeMap<>();
    page(leaves, null, Long.MAX_VALUE).forEach(each -> found.put(each.key(), each.entry()));
    return found;
  }

  @Override
  public CompletableFuture<SortedMap<String, Versioned>> read(
      Set<Integer> leaves, Executor executor) {
    return CompletableFuture.supplyAsync(() -> read(leaves), executor);
  }

  @Override
  public CompletableFuture<StateSummary> summarize(Executor executor) {
    return CompletableFuture.supplyAsync(this::summarize, executor);
  }
}
