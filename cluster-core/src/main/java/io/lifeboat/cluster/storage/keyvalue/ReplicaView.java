package io.lifeboat.cluster.storage.keyvalue;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One replica as the rest of the cluster sees it, in this process or in another. {@link
 * ReplicaProbe} describes the methods.
 */
public interface ReplicaView {
  long lastIndex();

  long lastWrite();

  long stagedRestore();

  /** What its entries count against the quota, at {@link #lastIndex} or later. */
  long storedBytes();

  OptionalLong digestAt(long index);

  /** Whether the two digests differ at the last index that both replicas have reached. */
  default boolean contradicts(ReplicaView other) {
    long index = Math.min(lastIndex(), other.lastIndex());
    OptionalLong own = digestAt(index);
    OptionalLong theirs = other.digestAt(index);
    return own.isPresent() && theirs.isPresent() && !own.equals(theirs);
  }

  /** The value of a key that is read regularly. The first call for another process returns null. */
  @Nullable Versioned get(String key);

  /** The latest index at which an {@link #excerpt} can be taken. */
  default long excerptIndex() {
    return lastIndex();
  }

  CompletableFuture<Excerpt> excerpt(Excerpt.Query query);

  /** Verifies the checksums of the next entries in memory, and reports those that were changed. */
  void scrub();

  boolean isCorrupted();

  void reportCorruption(ChangedEntry change);

  void onCorruption(Consumer<ChangedEntry> listener);

  CompletableFuture<? extends StateAtMark> expectMark(long mark);

  /** Completes when the replica has received all earlier calls. */
  default CompletableFuture<?> whenReceived() {
    return CompletableFuture.completedFuture(null);
  }

  void forgetMark(long mark);

  void correctDigest(long error);
}
