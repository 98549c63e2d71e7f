package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node that runs in this process. */
public interface LocalNodeProcess extends NodeProcess, FaultPoints {
  @Override
  ReplicaProbe probe();

  /** Runs a task with the replica's state between two entries, on the thread that applies them. */
  <T> CompletableFuture<T> runWithState(Function<ReplicaProbe, T> task);

  @Override
  default CompletableFuture<Optional<StateCorruptor.Change>> corruptValue(
      String key, @Nullable String value, long seed) {
    return runWithState(
        probe -> Optional.ofNullable(probe.tamper().changeSilently(key, value, new Random(seed))));
  }

  @Override
  default CompletableFuture<Long> apply(NodeEffect effect, long amount) {
    return effect.applyIn(this, amount);
  }

  @Override
  default void corruptNextPut(@Nullable String key, Consumer<StateCorruptor.Change> then) {
    probe().tamper().corruptNextPut(key, then);
  }

  @Override
  default CompletableFuture<Boolean> cancelPutCorruption() {
    return CompletableFuture.completedFuture(probe().tamper().cancelPutCorruption());
  }

  /**
   * Looks for a client's command in this node's log, whether it is committed or not.
   *
   * @param argument the encoded operation
   * @return the first index from that one on that has it, or 0
   */
  CompletableFuture<Long> findCommand(byte[] argument, long fromIndex);
}
