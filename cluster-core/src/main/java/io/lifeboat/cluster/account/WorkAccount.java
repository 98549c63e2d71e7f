package io.lifeboat.cluster.account;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.WorkersState;
import org.jspecify.annotations.Nullable;

/**
 * What the workers' election has cost: an immutable fold of facts.
 *
 * @param staleAccepted the writes that the ledger accepted after those of a later holder
 * @param refused the writes that it refused for their older tokens
 * @param earlierIdleMicros the finished periods without an active worker
 * @param idleSinceMicros null while a worker is active, and without workers
 */
public record WorkAccount(
    WorkersState workers,
    long staleAccepted,
    long refused,
    long earlierIdleMicros,
    @Nullable Long idleSinceMicros) {
  public static final WorkAccount EMPTY = new WorkAccount(WorkersState.NONE, 0, 0, 0, null);

  /** The figures outlast the workers. Returns the same object if the fact changes nothing. */
  public WorkAccount next(Fact fact, long atMicros) {
    return switch (fact) {
      case Fact.LedgerWritten f when !f.accepted() ->
          new WorkAccount(workers, staleAccepted, refused + 1, earlierIdleMicros, idleSinceMicros);
      case Fact.LedgerWritten f when f.stale() ->
          new WorkAccount(workers, staleAccepted + 1, refused, earlierIdleMicros, idleSinceMicros);
      case Fact.LeaseTimesSet _, Fact.WorkerChanged _, Fact.WorkersRemoved _ ->
          with(workers.next(fact), atMicros);
      default -> this;
    };
  }

  private WorkAccount with(WorkersState next, long atMicros) {
    boolean isIdle = !next.isEmpty() && next.working().isEmpty();
    if (isIdle && idleSinceMicros != null) {
      return new WorkAccount(next, staleAccepted, refused, earlierIdleMicros, idleSinceMicros);
    }
    return new WorkAccount(
        next, staleAccepted, refused, idleMicros(atMicros), isIdle ? (Long) atMicros : null);
  }

  /** All the time without an active worker up to this moment. */
  public long idleMicros(long nowMicros) {
    return earlierIdleMicros
        + (idleSinceMicros == null ? 0 : Math.max(0, nowMicros - idleSinceMicros));
  }
}
