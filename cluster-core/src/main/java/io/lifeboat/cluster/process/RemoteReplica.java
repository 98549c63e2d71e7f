package io.lifeboat.cluster.process;

import io.lifeboat.cluster.storage.keyvalue.ChangedEntry;
import io.lifeboat.cluster.storage.keyvalue.Excerpt;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import io.lifeboat.cluster.storage.keyvalue.StateAtMark;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The console's copy of what a replica in another process has reported. */
final class RemoteReplica implements ReplicaView {
  private final NodeChannel channel;
  private final ReplicaProbe reported = new ReplicaProbe();
  private final Map<String, Optional<Versioned>> values = new ConcurrentHashMap<>();
  private final Map<Long, CompletableFuture<StateAtMark>> marks = new ConcurrentHashMap<>();
  private volatile long lastWrite;
  private volatile long stagedRestore;

  private volatile long storedBytes;

  RemoteReplica(NodeChannel channel) {
    this.channel = channel;
  }

  void update(FromNode.Status status) {
    storedBytes = status.storedBytes();
    new TreeMap<>(status.digests()).forEach(reported::onApplied);
    lastWrite = status.lastWrite();
    stagedRestore = status.stagedRestore();
    reported.clearCorruption(status.clearedIndex());
  }

  void update(FromNode.Value value) {
    values.put(value.key(), Optional.ofNullable(value.entry()));
  }

  void update(FromNode.FoundChanged found) {
    reported.reportCorruption(found.change());
  }

  void update(FromNode.Marked marked) {
    CompletableFuture<StateAtMark> expected = marks.remove(marked.mark());
    if (expected != null) {
      expected.complete(new RemoteMarkedState(channel, marked.mark(), marked.bytes()));
    }
  }

  @Override
  public long storedBytes() {
    return storedBytes;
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
              channel.send(new ToNode.Watch(key));
              return Optional.empty();
            })
        .orElse(null);
  }

  @Override
  public CompletableFuture<Excerpt> excerpt(Excerpt.Query query) {
    return channel.request(new NodeRequest.TakeExcerpt(query), Excerpt.class);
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
    channel.send(new ToNode.EntryChanged(change));
  }

  @Override
  public void onCorruption(Consumer<ChangedEntry> listener) {
    reported.onCorruption(listener);
  }

  @Override
  public CompletableFuture<StateAtMark> expectMark(long mark) {
    CompletableFuture<StateAtMark> state = new CompletableFuture<>();
    marks.put(mark, state);
    channel.send(new ToNode.Expect(mark));
    return state;
  }

  @Override
  public CompletableFuture<?> whenReceived() {
    return channel.request(new NodeRequest.Ping(), Void.class);
  }

  @Override
  public void forgetMark(long mark) {
    marks.remove(mark);
    channel.send(new ToNode.Forget(mark));
  }

  @Override
  public void correctDigest(long error) {
    channel.send(new ToNode.Correct(error));
  }
}
