package io.lifeboat.console.application.state.clients;

import io.lifeboat.cluster.fact.WorkersState;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.WorkerFormatter;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.WorkLanes;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows of the lease, the workers and the ledger in the last minute.
 *
 * @param rows empty without workers
 */
public record WorkRows(List<Row> rows, List<WorkLanes.Write> writes) {
  /** How a period is drawn. */
  public enum Look {
    HELD,
    /** The worker believed that it was active, although the other one had the lease. */
    LATE,
    AWAY,
    WAITING
  }

  public record Row(Text name, List<Period> periods) {}

  public record Period(long fromMicros, long toMicros, Text label, Look look) {}

  static WorkRows of(ConsoleState state, long fromMicros, long toMicros) {
    WorkersState workers = state.work().workers();
    WorkLanes lanes = state.work().lanes();
    List<Row> rows = new ArrayList<>();
    if (workers.times() != null) {
      long end = Math.min(toMicros, lanes.leaseEndMicros());
      rows.add(
          new Row(
              Text.of(WorkerMsg.LEASE),
              lanes.lease().within(fromMicros, toMicros).stream()
                  .map(each ->
                      new Period(
                          Math.max(fromMicros, each.fromMicros()),
                          Math.min(toMicros, each.endMicros(end)),
                          Text.of(
                              WorkerMsg.LEASE_OF,
                              each.value().worker(),
                              WorkerFormatter.token(each.value().token())),
                          Look.HELD))
                  .filter(period -> period.toMicros > period.fromMicros)
                  .toList()));
    }
    for (Worker worker : workers.all()) {
      rows.add(
          new Row(
              WorkerFormatter.title(worker, state),
              lanes.of(worker.name()).within(fromMicros, toMicros).stream()
                  .map(each ->
                      new Period(
                          Math.max(fromMicros, each.fromMicros()),
                          Math.min(toMicros, each.endMicros(toMicros)),
                          WorkerFormatter.status(each.value(), state),
                          lookOf(each, lanes)))
                  .toList()));
    }
    return new WorkRows(
        rows, lanes.writesSince(fromMicros).filter(write -> write.atMicros() <= toMicros).toList());
  }

  private static Look lookOf(Interval<Worker> period, WorkLanes lanes) {
    Worker worker = period.value();
    if (!worker.works()) {
      return worker.status() == Worker.Status.RUNNING ? Look.WAITING : Look.AWAY;
    }
    Interval<WorkLanes.Lease> lease = lanes.lease().at(period.fromMicros());
    return lease == null || lease.value().worker().equals(worker.name()) ? Look.HELD : Look.LATE;
  }
}
