package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.keyvalue.StateTamper;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node that runs in this process. */
public interface LocalLife extends NodeLife {
  @Override
  ReplicaProbe probe();

  /** Runs a task with the replica's state between two entries, on the thread that applies them. */
  <T> CompletableFuture<T> onState(Function<ReplicaProbe, T> task);

  @Override
  default CompletableFuture<Optional<StateTamper.Change>> changeSilently(String key, long seed) {
    return onState(
        probe -> Optional.ofNullable(probe.tamper().changeSilently(key, new Random(seed))));
  }

  @Override
  default void applyNextPutWrongly(@Nullable String key, Consumer<StateTamper.Change> then) {
    probe().tamper().applyNextPutWrongly(key, then);
  }

  @Override
  default CompletableFuture<Boolean> applyRightly() {
    return CompletableFuture.completedFuture(probe().tamper().applyRightly());
  }
}
