package io.lifeboat.cluster.keyvalue;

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

  OptionalLong digestAt(long index);

  /** The value of a key that is read regularly. The first call for another process returns null. */
  @Nullable Versioned get(String key);

  boolean isCorrupted();

  void reportCorruption(ChangedEntry change);

  void onCorruption(Consumer<ChangedEntry> listener);

  CompletableFuture<MarkedState> expectMark(long mark);

  /** Completes when the replica has received all earlier calls. */
  default CompletableFuture<?> whenReceived() {
    return CompletableFuture.completedFuture(null);
  }

  void forgetMark(long mark);

  void correctDigest(long error);
}
