package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.account.WorkAccount;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.WorkersState;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.Worker;
import io.lifeboat.cluster.model.WorkerTarget;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.WorkState;
import io.lifeboat.console.application.state.timeline.WorkLanes;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what the workers believe, and what the ledger has got. */
public final class WorkerFormatter {
  private static final long LESSON_MICROS = 60_000_000;

  private WorkerFormatter() {}

  /** Without grouping, because a token is a name rather than an amount. */
  public static String token(long token) {
    return Long.toString(token);
  }

  static Text of(WorkerTarget target) {
    return switch (target) {
      case ACTIVE -> Text.of(WorkerMsg.THE_ACTIVE);
      case STANDBY -> Text.of(WorkerMsg.THE_STANDBY);
      case A, B -> Text.of(WorkerMsg.NAMED, target.name());
    };
  }

  public static Text times(LeaseTimes times) {
    return Text.of(
        WorkerMsg.TIMES,
        Duration.ofMillis(times.leaseMs()),
        Duration.ofMillis(times.renewDeadlineMs()),
        Duration.ofMillis(times.retryMs()));
  }

  static Duration lastFreeze(String worker, long leastToken, ConsoleState state) {
    long micros = state.work().lanes().lastFreezeMicros(worker, leastToken, state.nowMicros());
    return Duration.ofMillis(Math.round(micros / 1e5) * 100);
  }

  /** The user's own program has the name that it reports. */
  public static Text title(Worker worker, ConsoleState state) {
    return Text.of(
        state.work().workers().isOwnProgram() ? WorkerMsg.OWN_TITLE : WorkerMsg.TITLE,
        worker.name());
  }

  /** One word for a lane. To a trainee, a frozen worker is only silent. */
  public static Text status(Worker worker, ConsoleState state) {
    if (state.work().workers().isOwnProgram()) {
      return Text.of(worker.works() ? WorkerMsg.IS_REPORTING : WorkerMsg.IS_QUIET);
    }
    return Text.of(
        switch (worker.status()) {
          case KILLED -> WorkerMsg.IS_DOWN;
          case FROZEN -> state.ledger().hidden() ? WorkerMsg.IS_SILENT : WorkerMsg.IS_FROZEN;
          case RUNNING -> worker.works() ? WorkerMsg.IS_ACTIVE : WorkerMsg.IS_STANDBY;
        });
  }

  /** Its status now, with what is left of its lease. */
  public static Text standing(Worker worker, ConsoleState state) {
    Text status = status(worker, state);
    Text withLease =
        leaseLeftMicros(worker, state)
            .map(left -> Text.of(WorkerMsg.WITH_LEASE, status, Math.ceilDiv(left, 1_000_000)))
            .orElseGet(() ->
                worker.token() > 0 && state.work().workers().times() != null
                    ? Text.of(WorkerMsg.WITHOUT_LEASE, status)
                    : status);
    return worker.cutOff() ? Text.of(WorkerMsg.WITH_CUT, withLease) : withLease;
  }

  /** Empty unless the cluster's record names this worker. */
  public static Optional<Long> leaseLeftMicros(Worker worker, ConsoleState state) {
    WorkLanes lanes = state.work().lanes();
    return lanes
        .leaseAt(state.nowMicros())
        .filter(lease -> lease.worker().equals(worker.name()))
        .map(_ -> lanes.leaseEndMicros() - state.nowMicros());
  }

  /** For a write that is stale or refused. */
  public static Text verdict(Fact.LedgerWritten write) {
    return Text.of(
        write.accepted() ? WorkerMsg.ACCEPTS_STALE : WorkerMsg.REFUSES,
        write.worker(),
        token(write.token()));
  }

  /** What is wrong with the workers; empty while one of them does the work alone. */
  public static Optional<Text> problem(ConsoleState state) {
    WorkState work = state.work();
    if (work.workers().areTokensSetBack()) {
      return Optional.of(
          Text.of(
              state.isFencing() ? WorkerMsg.SET_BACK_FENCED : WorkerMsg.SET_BACK,
              token(work.workers().highestToken())));
    }
    if (work.isIdle()) {
      return Optional.of(
          Text.of(
              work.workers().isOwnProgram()
                  ? WorkerMsg.NONE_REPORTS
                  : state.work().lanes().leaseAt(state.nowMicros()).isPresent()
                      ? WorkerMsg.NONE_UNTIL_END
                      : WorkerMsg.NONE_ACTIVE));
    }
    return work.superseded()
        .map(late -> describeSuperseded(late, state))
        .or(() ->
            work.recentWrites(state.nowMicros())
                .filter(write -> write.stale() && work.workers().isOwnProgram())
                .findFirst()
                .map(WorkerFormatter::verdict));
  }

  private static Text describeSuperseded(Worker late, ConsoleState state) {
    if (state.ledger().hidden()) {
      return Text.of(late.works() ? WorkerMsg.BOTH_BELIEVE : WorkerMsg.TAKEN_OVER, late.name());
    }
    return late.works()
        ? Wording.joinSentences(
            Text.of(WorkerMsg.BOTH_BELIEVE), explainLateness(late.name(), late.token(), state))
        : Text.of(WorkerMsg.FROZEN_BELIEVES, late.name());
  }

  /** Why a worker has lost a lease that it still believes to hold. */
  private static Text explainLateness(String worker, long token, ConsoleState state) {
    Duration freeze = lastFreeze(worker, token, state);
    return state
        .work()
        .lanes()
        .lastLeaseOf(worker)
        .map(lease -> Duration.ofMillis(lease.leaseMs()))
        .filter(_ -> !freeze.isZero() && !state.work().workers().areTokensSetBack())
        .map(lease -> Text.of(WorkerMsg.WAS_FROZEN, worker, freeze, lease))
        .orElseGet(() -> Text.of(WorkerMsg.HAS_LOST_LEASE, worker));
  }

  /** What the late writes of the last minute teach. A trainee must find that out. */
  public static Optional<Text> lesson(ConsoleState state) {
    WorkState work = state.work();
    return work.lanes()
        .writesSince(state.nowMicros() - LESSON_MICROS)
        .map(WorkLanes.Write::fact)
        .filter(Fact.LedgerWritten::stale)
        .findFirst()
        .filter(_ -> !state.ledger().hidden() && !work.workers().areTokensSetBack())
        .filter(write ->
            work.lanes()
                .lastLeaseOf(write.worker())
                .filter(lease -> lease.token() == write.token())
                .isPresent())
        .filter(write ->
            work.lanes().lastFreezeMicros(write.worker(), write.token(), state.nowMicros()) > 0)
        .map(write ->
            Wording.joinSentences(
                explainLateness(write.worker(), write.token(), state),
                Text.of(write.accepted() ? WorkerMsg.LESSON_UNFENCED : WorkerMsg.LESSON_FENCED)));
  }

  /** The two figures, and the refusals if there were any. */
  public static List<Text> figures(ConsoleState state) {
    WorkAccount account = state.work().account();
    return Stream.concat(
            Stream.of(
                Text.of(WorkerMsg.STALE_COUNT, account.staleAccepted()),
                Text.of(
                    state.work().workers().isOwnProgram()
                        ? WorkerMsg.UNREPORTED_SECONDS
                        : WorkerMsg.IDLE_SECONDS,
                    account.idleMicros(state.nowMicros()) / 1_000_000)),
            Stream.of(Text.of(WorkerMsg.REFUSED_COUNT, account.refused()))
                .filter(_ -> account.refused() > 0))
        .toList();
  }

  /** For a terminal; empty without workers. */
  public static List<Text> lines(ConsoleState state) {
    WorkersState workers = state.work().workers();
    List<Text> lines = new ArrayList<>();
    for (Worker worker : workers.all()) {
      Text standing = standing(worker, state);
      lines.add(
          worker.token() > 0
              ? Text.of(WorkerMsg.LINE_WITH_TOKEN, worker.name(), standing, token(worker.token()))
              : Text.of(WorkerMsg.LINE, worker.name(), standing));
    }
    Optional.ofNullable(workers.times()).map(WorkerFormatter::times).ifPresent(lines::add);
    if (!workers.isEmpty()) {
      lines.add(
          Text.of(
              state.isFencing() ? WorkerMsg.LEDGER_FENCED : WorkerMsg.LEDGER_UNFENCED,
              figures(state)));
    }
    return lines;
  }
}
