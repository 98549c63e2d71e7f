package io.lifeboat.console.application.state;

import io.lifeboat.cluster.account.WorkAccount;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.WorkersState;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.WorkLanes;
import java.util.Optional;
import java.util.stream.Stream;

/** The workers, what their election has cost, and its recent past. */
public record WorkState(WorkAccount account, WorkLanes lanes) {
  public static final WorkState NONE = new WorkState(WorkAccount.EMPTY, WorkLanes.NONE);

  /** The writes of Lifeboat's workers count as going on for this long. */
  private static final long RECENT_MICROS = 3_000_000;

  /** No copy of the user's program is active for longer after its last report. */
  private static final long REPORTED_MICROS = 20_000_000;

  public WorkState next(FactRecord record) {
    return new WorkState(account.next(record.fact(), record.atMicros()), lanes.next(record));
  }

  public WorkersState workers() {
    return account.workers();
  }

  public boolean isIdle() {
    return account.idleSinceMicros() != null;
  }

  /** The writes that are going on. Of the user's program, that is the last of each active copy. */
  public Stream<Fact.LedgerWritten> recentWrites(long nowMicros) {
    if (!workers().isOwnProgram()) {
      return writesSince(nowMicros - RECENT_MICROS);
    }
    return workers().working().stream()
        .flatMap(copy ->
            writesSince(nowMicros - REPORTED_MICROS)
                .filter(write -> write.worker().equals(copy.name()))
                .limit(1));
  }

  private Stream<Fact.LedgerWritten> writesSince(long micros) {
    return lanes.writesSince(micros).map(WorkLanes.Write::fact);
  }

  public boolean acceptsStaleWrites(long nowMicros) {
    return recentWrites(nowMicros).anyMatch(write -> write.stale() && write.accepted());
  }

  /** One of Lifeboat's workers that believes to be active, although the other has taken over. */
  public Optional<Worker> superseded() {
    Interval<WorkLanes.Lease> last = lanes.lease().openInterval();
    return workers().all().stream()
        .filter(
            each -> each.token() > 0 && last != null && !last.value().worker().equals(each.name()))
        .findFirst();
  }

  /** Whether it believes to be active, although a later holder has taken over. */
  public boolean isLate(Worker worker, long nowMicros) {
    return workers().isOwnProgram()
        ? recentWrites(nowMicros)
            .anyMatch(write -> write.worker().equals(worker.name()) && write.stale())
        : superseded().equals(Optional.of(worker));
  }

  /** Whether the ledger has ever done so. */
  public boolean hasAcceptedStaleWrites() {
    return account.staleAccepted() > 0;
  }
}
