package io.lifeboat.cluster.worker;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.workload.OutsideWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Lifeboat's two workers, and what they share. Runs on the conductor's thread. */
public final class WorkerPool {
  final Ledger ledger;
  private final ClusterContext context;
  private final Gateway gateway;
  private final OutsideWrites writes;
  private final WorkReports reports;
  private final List<WorkerProcess> workers = new ArrayList<>();
  private LeaseTimes times = LeaseTimes.DEFAULT;
  private long tenures;
  private long lowestToken;

  /**
   * @param writes lets a restore hold the workers' writes back, like those of any client
   */
  public WorkerPool(
      ClusterContext context, Gateway gateway, OutsideWrites writes, BooleanSupplier isFencing) {
    this.context = context;
    this.gateway = gateway;
    this.writes = writes;
    this.ledger = new Ledger(fact -> context.facts.offer(FactRecord.CONDUCTOR, fact), isFencing);
    this.reports = new WorkReports(context, ledger);
  }

  /** The way in which the user's own program reaches the same ledger. */
  public WorkReports reports() {
    return reports;
  }

  public CompletableFuture<Outcome> start(CommandId id, LeaseTimes initial) {
    if (!reports.tryClose()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.LEDGER_HAS_PROGRAM);
    }
    setTimes(id, initial);
    WorkerTarget.NAMED.forEach(name -> workers.add(new WorkerProcess(name.name(), context, this)));
    workers.forEach(worker -> worker.start(id));
    return Outcomes.ok();
  }

  public void setTimes(CommandId id, LeaseTimes next) {
    times = next;
    context.publish(new Fact.LeaseTimesSet(next), id);
  }

  public void raiseToken() {
    lowestToken = context.state().workers().highestToken() + 1;
  }

  /** Without the record, the next workers need not wait for the end of this lease. */
  public void remove(CommandId id) {
    if (!workers.isEmpty()) {
      var _ = submit(new Operation.Delete(LeaseRecord.KEY));
    }
    workers.forEach(WorkerProcess::end);
    workers.clear();
    lowestToken = 0;
    reports.reopen(() -> context.publish(new Fact.WorkersRemoved(), id));
  }

  /** The command has passed its rules, so there is such a worker. */
  public WorkerProcess find(WorkerTarget target) {
    String name = context.state().workers().find(target).orElseThrow().name();
    return workers.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }

  boolean includes(WorkerProcess worker) {
    return workers.contains(worker);
  }

  LeaseTimes times() {
    return times;
  }

  long lowestToken() {
    return lowestToken;
  }

  long nextTenure() {
    return ++tenures;
  }

  CompletableFuture<OperationResult> submit(Operation operation) {
    if (!operation.isWrite()) {
      return gateway.submit(operation, RequestPriority.CRITICAL);
    }
    return writes.tryBegin()
        ? gateway.submit(operation, RequestPriority.CRITICAL).whenComplete((_, _) -> writes.end())
        : CompletableFuture.completedFuture(
            new OperationResult.Fail(OperationResult.Reason.READ_ONLY));
  }
}
