package io.lifeboat.console.application.state.timeline;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Worker;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The recent past of the lease, of each worker, and of the ledger.
 *
 * @param lease its open period lasts until {@code leaseEndMicros}
 * @param leaseEndMicros when the lease ends unless it is renewed
 */
public record WorkLanes(
    Lane<Lease> lease,
    long leaseEndMicros,
    Map<String, Lane<Worker>> workers,
    Chronicle<Write> writes) {
  private static final int INTERVALS = 256;

  /** More than the ledger admits in a minute. */
  private static final int WRITES = 1_536;

  public static final WorkLanes NONE =
      new WorkLanes(Lane.ofCapacity(INTERVALS), 0, ImmutableMap.of(), Chronicle.ofCapacity(WRITES));

  /** Who holds the lease, by the cluster's record. */
  public record Lease(String worker, long token, long leaseMs) {}

  public record Write(long atMicros, Fact.LedgerWritten fact) {}

  public WorkLanes next(FactRecord record) {
    long at = record.atMicros();
    return switch (record.fact()) {
      case Fact.LedgerWritten f ->
          new WorkLanes(lease, leaseEndMicros, workers, writes.plus(new Write(at, f)));
      case Fact.LeaseWritten f ->
          new WorkLanes(
              (at > leaseEndMicros ? lease.end(leaseEndMicros) : lease)
                  .withValue(new Lease(f.worker(), f.token(), f.leaseMs()), at, record.sequence()),
              at + f.leaseMs() * 1_000,
              workers,
              writes);
      case Fact.WorkerChanged(Worker worker) ->
          new WorkLanes(
              lease,
              leaseEndMicros,
              ImmutableMap.<String, Lane<Worker>>builder()
                  .putAll(workers)
                  .put(worker.name(), of(worker.name()).withValue(worker, at, record.sequence()))
                  .buildKeepingLast(),
              writes);
      case Fact.WorkersRemoved _ -> NONE;
      default -> this;
    };
  }

  public Lane<Worker> of(String worker) {
    return workers.getOrDefault(worker, Lane.ofCapacity(INTERVALS));
  }

  /** Empty if the lease has run out. */
  public Optional<Lease> leaseAt(long nowMicros) {
    return Optional.ofNullable(lease.openInterval())
        .filter(_ -> nowMicros < leaseEndMicros)
        .map(Interval::value);
  }

  /** The last lease that this worker has had. */
  public Optional<Lease> lastLeaseOf(String worker) {
    return lease.within(0, Long.MAX_VALUE).reversed().stream()
        .map(Interval::value)
        .filter(each -> each.worker.equals(worker))
        .findFirst();
  }

  /**
   * How long the last freeze of this worker has lasted; 0 without one.
   *
   * @param leastToken leaves out the freezes in which it had a lower token
   */
  public long lastFreezeMicros(String worker, long leastToken, long nowMicros) {
    Predicate<Interval<Worker>> isFrozen =
        each -> each.value().status() == Worker.Status.FROZEN && each.value().token() >= leastToken;
    return of(worker).within(0, Long.MAX_VALUE).reversed().stream()
        .dropWhile(isFrozen.negate())
        .takeWhile(isFrozen)
        .mapToLong(each -> each.endMicros(nowMicros) - each.fromMicros())
        .sum();
  }

  /** The writes from this moment on, the latest first. */
  public Stream<Write> writesSince(long micros) {
    return writes.reversed().stream().takeWhile(write -> write.atMicros >= micros);
  }
}
