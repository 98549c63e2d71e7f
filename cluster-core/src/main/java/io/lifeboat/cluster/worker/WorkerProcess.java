package io.lifeboat.cluster.worker;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.model.Worker.Status;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One worker. It reads the lease and writes it by compare-and-set, as Kubernetes' leader election
 * does, and works while it believes that it holds it. Runs on the conductor's thread.
 */
public final class WorkerProcess {
  private static final long WORK_PERIOD_MS = 250;

  private final String name;
  private final ClusterContext context;
  private final WorkerPool pool;

  /** What became due during a freeze. Each timer and each open request adds one task at most. */
  private final List<Runnable> held = new ArrayList<>();

  private Status status = Status.KILLED;
  private boolean isCutOff;

  /** Rises with each kill, so that the timers and answers of the former process do nothing. */
  private long incarnation;

  private long token;
  private long tenure;
  private long deadlineMs;

  /** The token of its last write, which may have taken effect without an answer. */
  private long claimedToken;

  private @Nullable String seenValue;
  private long seenSinceMs;

  WorkerProcess(String name, ClusterContext context, WorkerPool pool) {
    this.name = name;
    this.context = context;
    this.pool = pool;
  }

  public String name() {
    return name;
  }

  public void start(@Nullable CommandId cause) {
    status = Status.RUNNING;
    report(cause);
    readLease();
    after(WORK_PERIOD_MS, this::work);
  }

  public void kill(@Nullable CommandId cause) {
    end();
    report(cause);
  }

  void end() {
    status = Status.KILLED;
    incarnation++;
    held.clear();
    token = 0;
    claimedToken = 0;
    seenValue = null;
  }

  public void freeze(CommandId cause) {
    status = Status.FROZEN;
    report(cause);
  }

  /**
   * An active worker makes the write for which it had checked its lease. Like Kubernetes' client,
   * it then begins a new round of renewals, and works until the deadline of that round.
   */
  public void resume(CommandId cause) {
    status = Status.RUNNING;
    report(cause);
    if (token > 0) {
      pool.ledger.write(name, token, tenure);
      setDeadline(nowMs() + pool.times().renewDeadlineMs());
    }
    List<Runnable> due = List.copyOf(held);
    held.clear();
    due.forEach(Runnable::run);
  }

  public void setCutOff(boolean cutOff, CommandId cause) {
    isCutOff = cutOff;
    report(cause);
  }

  private void work() {
    checkDeadline();
    if (token > 0) {
      pool.ledger.write(name, token, tenure);
    }
    after(WORK_PERIOD_MS, this::work);
  }

  // The election

  private void readLease() {
    await(
        send(new Operation.Get(LeaseRecord.KEY)),
        result -> {
          switch (result) {
            case OperationResult.Ok ok -> onRead(ok.entry());
            case OperationResult.Stale stale -> onRead(stale.entry());
            case OperationResult.Fail _, OperationResult.NotKnown _ -> retry();
          }
        });
  }

  private void retry() {
    after(pool.times().retryMs(), this::readLease);
  }

  /** The lease ends when this worker has seen no change of the record for the lease's time. */
  private void onRead(@Nullable Versioned entry) {
    String value = entry == null ? null : entry.value();
    if (!Objects.equals(value, seenValue)) {
      seenValue = value;
      seenSinceMs = nowMs();
    }
    LeaseRecord found =
        Optional.ofNullable(value)
            .flatMap(LeaseRecord::parse)
            .orElseGet(() -> new LeaseRecord("", 0, 0, value == null ? 0 : pool.times().leaseMs()));
    if (found.holder().equals(name) && (found.token() == token || found.token() == claimedToken)) {
      writeLease(value, found, found.token());
    } else if (token == 0 && (value == null || nowMs() - seenSinceMs >= found.leaseMs())) {
      writeLease(value, found, found.token() + 1);
    } else {
      retry();
    }
  }

  private void writeLease(@Nullable String expected, LeaseRecord found, long wantedToken) {
    LeaseTimes times = pool.times();
    // Counted from before the write, the deadline passes before any standby's wait can end.
    long untilMs = nowMs() + times.renewDeadlineMs();
    if (untilMs < deadlineMs) {
      // A write with a shorter lease may take effect without an answer.
      setDeadline(untilMs);
    }
    claimedToken = Math.max(wantedToken, pool.lowestToken());
    LeaseRecord next = new LeaseRecord(name, claimedToken, found.renewals() + 1, times.leaseMs());
    CompletableFuture<OperationResult> answer =
        send(new Operation.CompareAndSet(LeaseRecord.KEY, expected, next.format()));
    context.whenDone(
        answer,
        (result, _) -> {
          if (isWritten(result) && pool.includes(this)) {
            context.publish(new Fact.LeaseWritten(name, next.token(), next.leaseMs()), null);
          }
        });
    await(
        answer,
        result -> {
          // A worker that has given up meanwhile no longer claims the token.
          if (isWritten(result) && nowMs() < untilMs && claimedToken == next.token()) {
            onHeld(next.token(), untilMs);
          }
          retry();
        });
  }

  private static boolean isWritten(OperationResult result) {
    return result instanceof OperationResult.Ok ok && ok.entry() != null;
  }

  private void onHeld(long heldToken, long untilMs) {
    setDeadline(untilMs);
    if (heldToken != token) {
      token = heldToken;
      tenure = pool.nextTenure();
      report(null);
    }
  }

  private void setDeadline(long untilMs) {
    deadlineMs = untilMs;
    after(untilMs - nowMs(), this::checkDeadline);
  }

  /** Kubernetes' controllers exit here, and start again as standbys. */
  private void checkDeadline() {
    if (token > 0 && nowMs() >= deadlineMs) {
      token = 0;
      claimedToken = 0;
      report(null);
    }
  }

  // Its surroundings

  private CompletableFuture<OperationResult> send(Operation operation) {
    return isCutOff ? new CompletableFuture<>() : pool.submit(operation);
  }

  /** One lost request must leave time for another one before the deadline. */
  private void await(CompletableFuture<OperationResult> answer, Consumer<OperationResult> next) {
    long sentBy = incarnation;
    context.whenDone(
        context.environment.completeOnTimeout(
            answer.copy(),
            new OperationResult.NotKnown(Phrase.EMPTY),
            Duration.ofMillis(pool.times().renewDeadlineMs() / 2)),
        (result, _) -> runAs(sentBy, () -> next.accept(result)));
  }

  private void after(long ms, Runnable task) {
    long plannedBy = incarnation;
    context.schedule(ms, () -> runAs(plannedBy, task));
  }

  private void runAs(long owner, Runnable task) {
    if (owner == incarnation && status == Status.FROZEN) {
      held.add(task);
    } else if (owner == incarnation) {
      task.run();
    }
  }

  private long nowMs() {
    return Math.floorDiv(context.environment.nanoTime(), 1_000_000);
  }

  private void report(@Nullable CommandId cause) {
    context.publish(new Fact.WorkerChanged(new Worker(name, token, status, isCutOff)), cause);
  }
}
