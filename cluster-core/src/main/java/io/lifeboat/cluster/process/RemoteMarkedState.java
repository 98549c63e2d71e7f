package io.lifeboat.cluster.process;

import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.StateAtMark;
import io.lifeboat.cluster.storage.keyvalue.StateSummary;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * The state that a replica in another process keeps of a mark.
 *
 * @param bytes its size, which decides how long its digests may take
 */
record RemoteMarkedState(NodeChannel channel, long mark, long bytes) implements StateAtMark {
  private static final long ANSWER_SECONDS = 3;

  /** Far below the usual speed, because all replicas may share two cores. */
  private static final long BYTES_PER_SECOND = 2 << 20;

  private long limitSeconds() {
    return ANSWER_SECONDS + bytes / BYTES_PER_SECOND;
  }

  @Override
  public CompletableFuture<StateSummary> summarize(Executor executor) {
    return channel.request(new NodeRequest.SummarizeMark(mark), StateSummary.class, limitSeconds());
  }

  @Override
  public CompletableFuture<SortedMap<String, Versioned>> read(
      Set<Integer> leaves, Executor executor) {
    CompletableFuture<SortedMap<String, Versioned>> all = new CompletableFuture<>();
    readPages(leaves, new TreeMap<>(), all);
    return all;
  }

  private void readPages(
      Set<Integer> leaves,
      SortedMap<String, Versioned> entries,
      CompletableFuture<SortedMap<String, Versioned>> all) {
    NodeRequest next =
        new NodeRequest.ReadMark(mark, leaves, entries.isEmpty() ? null : entries.lastKey());
    var _ =
        channel
            .request(next, KeyValueEntry[].class, limitSeconds())
            .whenCompleteAsync((page, error) -> {
              if (error != null) {
                all.completeExceptionally(error);
              } else if (page.length == 0) {
                all.complete(entries);
              } else {
                Stream.of(page).forEach(each -> entries.put(each.key(), each.entry()));
                readPages(leaves, entries, all);
              }
            });
  }
}
