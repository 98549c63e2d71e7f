package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.storage.keyvalue.StoreQuota;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a write that would exceed the store's quota. Replicas report their size late, so a write
 * counts from its admission until a report includes it. It counts in full even if it replaces a
 * value. Thread-safe.
 */
public final class QuotaLimit implements Gateway.Sessions {
  private final Gateway.Sessions sessions;
  private final StoreQuota quota;
  private final Supplier<@Nullable Usage> measure;
  private final Deque<Usage> unreported = new ArrayDeque<>();
  private Usage reported = new Usage(0, 0);
  private long reservedBytes;

  /** The bytes that the store has at a log index, or that the write at this index added. */
  public record Usage(long index, long bytes) {}

  /**
   * @param measure the size of the store; null while no replica is known to be up to date
   */
  public QuotaLimit(
      Gateway.Sessions sessions, StoreQuota quota, Supplier<@Nullable Usage> measure) {
    this.sessions = sessions;
    this.quota = quota;
    this.measure = measure;
  }

  @Override
  public CompletableFuture<OperationResult> submit(Operation operation, long timeoutMs) {
    String value = operation.putValue();
    long bytes = value == null ? 0 : StoreQuota.sizeOf(operation.key(), value);
    if (bytes > 0 && !tryReserve(bytes)) {
      return CompletableFuture.completedFuture(
          new OperationResult.Fail(
              OperationResult.Reason.OVER_QUOTA,
              null,
              Explanation.OVER_QUOTA.of(quota.bytes() >> 20)));
    }
    return operation.isWrite()
        ? sessions
            .submit(operation, timeoutMs)
            .whenComplete((result, _) -> onResult(operation, bytes, result))
        : sessions.submit(operation, timeoutMs);
  }

  private synchronized boolean tryReserve(long bytes) {
    if (!fits(bytes)) {
      refresh();
    }
    boolean fits = fits(bytes);
    reservedBytes += fits ? bytes : 0;
    return fits;
  }

  private boolean fits(long bytes) {
    return reported.bytes + reservedBytes + bytes <= quota.bytes();
  }

  private synchronized void onResult(
      Operation write, long reserved, @Nullable OperationResult result) {
    reservedBytes -= reserved;
    if (result instanceof OperationResult.Ok(Versioned entry, _, _)
        && entry != null
        && entry.version() > reported.index) {
      long added =
          write instanceof Operation.Delete
              ? -StoreQuota.sizeOf(write.key(), entry.value())
              : reserved;
      unreported.add(new Usage(entry.version(), added));
      reservedBytes += added;
    }
  }

  /** Measures the store, and returns its latest size. Call this regularly. */
  public synchronized long refresh() {
    Usage now = measure.get();
    if (now != null) {
      // After a quorum recovery, the log ends before writes that were acknowledged.
      long settled = now.index < reported.index ? Long.MAX_VALUE : now.index;
      reported = now;
      while (!unreported.isEmpty() && unreported.getFirst().index <= settled) {
        reservedBytes -= unreported.removeFirst().bytes;
      }
    }
    return reported.bytes;
  }
}
