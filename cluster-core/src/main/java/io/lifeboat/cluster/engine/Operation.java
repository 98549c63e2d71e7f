package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.storage.keyvalue.RestoreStep;
import org.jspecify.annotations.Nullable;

/** The operations that a client can send to the replicated store. */
public sealed interface Operation {
  String key();

  /** Whether it is written to the log. All other operations can be repeated safely. */
  default boolean isWrite() {
    return !(this instanceof Get || this instanceof Scan);
  }

  /** The value that a {@link Put} or a {@link CompareAndSet} writes; null for all others. */
  default @Nullable String putValue() {
    return switch (this) {
      case Put put -> put.value();
      case CompareAndSet swap -> swap.value();
      default -> null;
    };
  }

  /** Whether this is a {@link CompareAndSet} that found another value, and so wrote nothing. */
  default boolean hasFailedComparison(OperationResult result) {
    return this instanceof CompareAndSet
        && result instanceof OperationResult.Ok ok
        && ok.entry() == null;
  }

  record Put(String key, String value) implements Operation {}

  /** Sets the value if the current one is {@code expected}; null expects the key to be absent. */
  record CompareAndSet(String key, @Nullable String expected, String value) implements Operation {}

  /** The answer has the removed entry, with the index of the delete as its version. */
  record Delete(String key) implements Operation {}

  /** A barrier that changes nothing. Replicas report their state when they have applied it. */
  record Mark(long id) implements Operation {
    @Override
    public String key() {
      return "";
    }
  }

  /** One step of a restore. */
  record Restore(RestoreStep step) implements Operation {
    @Override
    public String key() {
      return "";
    }
  }

  /**
   * Counts the keys with this prefix: a read of many keys, linearizable like {@link Get}.
   *
   * @param key the prefix
   */
  record Scan(String key) implements Operation {}

  /** A linearizable read: the leader confirms its leadership before it answers. */
  record Get(String key) implements Operation {}
}
