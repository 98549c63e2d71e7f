package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.storage.keyvalue.ChangedEntry;
import io.lifeboat.cluster.storage.keyvalue.Excerpt;
import io.lifeboat.cluster.storage.keyvalue.MarkedState;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What Lifeboat sees of a member's state. {@link HashSampler} reports its digests. */
record EtcdReplica(MemberMonitor monitor, ObservedKeys keys, EtcdApi api) implements ReplicaView {
  @Override
  public long lastIndex() {
    return monitor.report().appliedIndex();
  }

  @Override
  public long lastWrite() {
    return lastIndex();
  }

  @Override
  public long stagedRestore() {
    return 0;
  }

  @Override
  public long storedBytes() {
    throw notOffered();
  }

  @Override
  public OptionalLong digestAt(long index) {
    return OptionalLong.empty();
  }

  @Override
  public @Nullable Versioned get(String key) {
    return keys.get(key);
  }

  @Override
  public long excerptIndex() {
    return monitor.lastStatus().map(MemberStatus::revision).orElse(0L);
  }

  @Override
  public CompletableFuture<Excerpt> excerpt(Excerpt.Query query) {
    return CompletableFuture.supplyAsync(
        () -> EtcdExcerpts.take(api, query), Thread::startVirtualThread);
  }

  @Override
  public void scrub() {
    throw notOffered();
  }

  @Override
  public boolean isCorrupted() {
    return false;
  }

  @Override
  public void onCorruption(Consumer<ChangedEntry> listener) {
    // etcd keeps no checksum for each entry in memory.
  }

  @Override
  public void reportCorruption(ChangedEntry change) {
    throw notOffered();
  }

  @Override
  public CompletableFuture<MarkedState> expectMark(long mark) {
    throw notOffered();
  }

  @Override
  public void forgetMark(long mark) {
    throw notOffered();
  }

  @Override
  public void correctDigest(long error) {
    throw notOffered();
  }

  private static UnsupportedOperationException notOffered() {
    return new UnsupportedOperationException(Explanation.ETCD_OWN_PROCESS.of().toString());
  }
}
