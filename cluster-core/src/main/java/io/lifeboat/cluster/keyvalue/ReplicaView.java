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

  boolean wasChanged();

  void changed(ChangedEntry change);

  void onChanged(Consumer<ChangedEntry> listener);

  CompletableFuture<MarkedState> expect(long mark);

  /** Completes when the replica has received all earlier calls. */
  default CompletableFuture<?> received() {
    return CompletableFuture.completedFuture(null);
  }

  void forget(long mark);

  void correct(long error);
}
