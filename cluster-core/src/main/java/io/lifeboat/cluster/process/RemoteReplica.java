package io.lifeboat.cluster.process;

import io.lifeboat.cluster.keyvalue.ChangedEntry;
import io.lifeboat.cluster.keyvalue.ChecksummedEntry;
import io.lifeboat.cluster.keyvalue.Excerpt;
import io.lifeboat.cluster.keyvalue.MarkedState;
import io.lifeboat.cluster.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.keyvalue.ReplicaView;
import io.lifeboat.cluster.keyvalue.Versioned;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The console's copy of what a replica in another process has reported. */
final class RemoteReplica implements ReplicaView {
  private final Consumer<ToNode> node;
  private final Supplier<CompletableFuture<?>> ping;
  private final Function<NodeRequest, CompletableFuture<Excerpt>> excerpts;
  private final ReplicaProbe reported = new ReplicaProbe();
  private final Map<String, Optional<Versioned>> values = new ConcurrentHashMap<>();
  private final Map<Long, Copy> copies = new ConcurrentHashMap<>();
  private volatile long lastWrite;
  private volatile long stagedRestore;

  private record Copy(
      NavigableMap<String, ChecksummedEntry> entries, CompletableFuture<MarkedState> whole) {}

  RemoteReplica(
      Consumer<ToNode> node,
      Supplier<CompletableFuture<?>> ping,
      Function<NodeRequest, CompletableFuture<Excerpt>> excerpts) {
    this.node = node;
    this.ping = ping;
    this.excerpts = excerpts;
  }

  void update(FromNode.Status status) {
    new TreeMap<>(status.digests()).forEach(reported::onApplied);
    lastWrite = status.lastWrite();
    stagedRestore = status.stagedRestore();
  }

  void update(FromNode.Value value) {
    values.put(value.key(), Optional.ofNullable(value.entry()));
  }

  void update(FromNode.FoundChanged found) {
    reported.reportCorruption(found.change());
  }

  void update(FromNode.MarkPart part) {
    Copy copy = copies.get(part.mark());
    if (copy != null) {
      part.entries().forEach(each -> copy.entries().put(each.key(), each.kept()));
    }
  }

  /** A copy with a missing part counts as no answer, never as a difference. */
  void update(FromNode.MarkEnd end) {
    Copy copy = copies.remove(end.mark());
    if (copy != null && copy.entries().size() == end.entries()) {
      copy.whole().complete(new MarkedState(end.index(), end.runningDigest(), copy.entries()));
    }
  }

  @Override
  public long lastIndex() {
    return reported.lastIndex();
  }

  @Override
  public long lastWrite() {
    return lastWrite;
  }

  @Override
  public long stagedRestore() {
    return stagedRestore;
  }

  @Override
  public OptionalLong digestAt(long index) {
    return reported.digestAt(index);
  }

  @Override
  public @Nullable Versioned get(String key) {
    return values
        .computeIfAbsent(
            key,
            first -> {
              node.accept(new ToNode.Watch(key));
              return Optional.empty();
            })
        .orElse(null);
  }

  @Override
  public CompletableFuture<Excerpt> excerpt(Excerpt.Query query) {
    return excerpts.apply(new NodeRequest.TakeExcerpt(query));
  }

  @Override
  public void scrub() {
    // The process does this by itself.
  }

  @Override
  public boolean isCorrupted() {
    return reported.isCorrupted();
  }

  @Override
  public void reportCorruption(ChangedEntry change) {
    node.accept(new ToNode.EntryChanged(change));
  }

  @Override
  public void onCorruption(Consumer<ChangedEntry> listener) {
    reported.onCorruption(listener);
  }

  @Override
  public CompletableFuture<MarkedState> expectMark(long mark) {
    Copy copy = new Copy(new TreeMap<>(), new CompletableFuture<>());
    copies.put(mark, copy);
    node.accept(new ToNode.Expect(mark));
    return copy.whole();
  }

  @Override
  public CompletableFuture<?> whenReceived() {
    return ping.get();
  }

  @Override
  public void forgetMark(long mark) {
    copies.remove(mark);
    node.accept(new ToNode.Forget(mark));
  }

  @Override
  public void correctDigest(long error) {
    node.accept(new ToNode.Correct(error));
  }
}
