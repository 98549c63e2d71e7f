package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.scenario.RunListener;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.Narrator;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.CliMsg;
import java.io.PrintWriter;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Prints one line for each event of a run, on a separate thread. Overflow policy of its queue:
 * <em>drop newest</em>. The number of dropped events is printed at the end.
 */
final class EventPrinter implements RunListener, AutoCloseable {
  private static final int CAPACITY = 65_536;
  private static final long POLL_MS = 50;
  private static final long CLOSE_LIMIT_MS = 5_000;
  private static final double MICROS_PER_SECOND = 1_000_000;
  private static final int TIME_WIDTH = 10;

  private final PrintWriter out;
  private final Messages messages;
  private final boolean everything;
  private final BlockingQueue<FactRecord> queue = new ArrayBlockingQueue<>(CAPACITY);
  private final AtomicLong notTold = new AtomicLong();
  private final Thread thread;
  private volatile boolean closing;
  private volatile long startMicros = Long.MAX_VALUE;

  /**
   * @param everything also reports single messages, links and the steps of commands and faults
   */
  EventPrinter(PrintWriter out, Messages messages, boolean everything) {
    this.out = out;
    this.messages = messages;
    this.everything = everything;
    this.thread = new Thread(this::run, "narrative");
    this.thread.setDaemon(true);
    this.thread.start();
  }

  @Override
  public void onFact(FactRecord record) {
    if (!queue.offer(record)) {
      notTold.incrementAndGet();
    }
  }

  /** Makes further times relative to the start of the scenario. */
  @Override
  public void clockStarted(long atMicros) {
    startMicros = atMicros;
  }

  /** Prints the remaining events and stops. */
  @Override
  public void close() {
    closing = true;
    try {
      thread.join(CLOSE_LIMIT_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (notTold.get() > 0) {
      out.println(messages.get(CliMsg.RUN_NOT_NARRATED, notTold.get()));
    }
    out.println();
    out.flush();
  }

  private void run() {
    ConsoleReducer fold = ConsoleReducer.initial();
    try {
      while (true) {
        boolean last = closing;
        FactRecord record = queue.poll(POLL_MS, TimeUnit.MILLISECONDS);
        if (record != null) {
          ConsoleReducer next = fold.next(record);
          print(record, fold, next);
          fold = next;
        } else if (last) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void print(FactRecord record, ConsoleReducer before, ConsoleReducer after) {
    boolean worthALine =
        everything
            || shouldPrint(record.fact())
            || isReadResult(record.fact(), after.state())
            || isFirstSnapshotChunk(record.fact(), after.state());
    for (Narrator.NarratedEvent told : before.eventsOf(record, after)) {
      if (worthALine || told.calledOut()) {
        print(told.occurrence());
        if (!told.calledOut()
            && record.fact() instanceof Fact.CommandCompleted completed
            && completed.outcome() instanceof Outcome.Fail) {
          out.println(
              " ".repeat(TIME_WIDTH + 2)
                  + PlainLine.of(messages.format(told.occurrence().explanation())));
        }
      }
    }
    after.state().record().occurrences().since(before.state().record().occurrences()).stream()
        .filter(occurrence -> occurrence.category() == ClusterEvent.Category.ALARM)
        .forEach(this::print);
  }

  private void print(ClusterEvent occurrence) {
    out.println(
        formatTime(occurrence.atMicros())
            + "  "
            + PlainLine.of(messages.format(occurrence.title())));
  }

  /** The result of a read is always printed. */
  private static boolean isReadResult(Fact fact, ConsoleState state) {
    return fact instanceof Fact.CommandCompleted completed
        && state.commands().stream()
            .anyMatch(
                asked ->
                    asked.id().equals(completed.id())
                        && (asked.command() instanceof OperatorCommand.ClientRead
                            || asked.command() instanceof OperatorCommand.LocalRead));
  }

  /** A snapshot is sent in many parts but gets only one line. */
  private static boolean isFirstSnapshotChunk(Fact fact, ConsoleState state) {
    return fact instanceof Fact.MessageSent sent
        && sent.message() == MessageKind.INSTALL
        && state.logs().isFirstPart(sent.to());
  }

  private String formatTime(long atMicros) {
    long start = startMicros;
    String time =
        atMicros < start
            ? messages.get(CliMsg.RUN_STARTUP)
            : messages.get(CliMsg.RUN_SECONDS, (atMicros - start) / MICROS_PER_SECOND);
    return " ".repeat(Math.max(0, TIME_WIDTH - time.length())) + time;
  }

  /** Omits events that another line already covers. */
  static boolean shouldPrint(Fact fact) {
    return switch (fact) {
      case Fact.ClusterStarting f -> true;
      case Fact.ClusterStopped f -> true;
      case Fact.FactsDropped f -> true;
      case Fact.MachinePaused f -> true;
      case Fact.NodeStarting f -> false;
      case Fact.NodeStarted f -> true;
      case Fact.NodeStartRefused f -> true;
      case Fact.NodeStopped f -> true;
      case Fact.NodeKilled f -> true;
      case Fact.NodeFrozen f -> true;
      case Fact.NodeUnfrozen f -> true;
      case Fact.NodeAnswering f -> true;
      case Fact.RoleChanged f -> false;
      case Fact.TermAdvanced f -> false;
      case Fact.LeaderElected f -> true;
      case Fact.LeaderReady f -> true;
      case Fact.SteppedDown f -> true;
      case Fact.LogCompacted f -> true;
      case Fact.NodeDied _,
          Fact.ConnectionRefused _,
          Fact.SlotsTakenOver _,
          Fact.BallotOvertaken _ ->
          true;
      case Fact.MessageSent f -> false;
      case Fact.MessageAnswered f -> false;
      case Fact.MessageUnanswered f -> false;
      case Fact.LinkCut f -> false;
      case Fact.LinkHealed f -> false;
      case Fact.CommandRequested f -> true;
      case Fact.CommandCompleted f -> !(f.outcome() instanceof Outcome.Ok);
      case Fact.FaultChanged f ->
          f.phase() == FaultPhase.VERIFIED
              || f.phase() == FaultPhase.COMPLETED
              || f.phase() == FaultPhase.FAILED;
      case Fact.FaultsBlocked f -> true;
      case Fact.FaultsRearmed f -> true;
      case Fact.SwitchChanged f -> true;
      case Fact.DegradeSwitchChanged f -> true;
      case Fact.ServiceLevelChanged f -> true;
      case Fact.TreatmentsChanged f -> false;
      case Fact.HealthMeasured f -> false;
      case Fact.BreakerChanged f -> true;
      case Fact.GatewayFigures f -> false;
      case Fact.PolicyActivated f -> true;
      case Fact.PolicyFaulted f -> true;
      case Fact.PolicyRecovered f -> true;
      case Fact.ToleranceChanged f -> true;
      case Fact.WorkloadChanged f -> true;
      case Fact.FirstWriteAcknowledged f -> true;
      case Fact.ServiceUnavailable f -> true;
      case Fact.ServiceAvailable f -> true;
      case Fact.LinkDisturbed f -> false;
      case Fact.MessageActedOn f -> true;
      case Fact.VoteRefused f -> true;
      case Fact.RecordWithheld f -> true;
      case Fact.DiskLatency f -> true;
      case Fact.SpaceAlarm _,
          Fact.StoreAlarm _,
          Fact.KeysDeleted _,
          Fact.HistoryRestarted _,
          Fact.HistoryResumed _ ->
          true;
      case Fact.DiskSpace f -> true;
      case Fact.ConfigurationChanged f -> f.index() > 0;
      case Fact.NodeRemoved f -> true;
      case Fact.LogEntries f -> false;
      case Fact.OperationsNotKnown f -> true;
      case Fact.OperationHistory f -> false;
      case Fact.OperationsJudged f -> f.conflict() != null;
      case Fact.DamageFound f -> true;
      case Fact.NodeQuarantined f -> true;
      case Fact.JournalRecords f -> false;
      case Fact.ReplicasDiffer f -> true;
      case Fact.KeysDiffer f -> true;
      case Fact.RepairChanged _, Fact.RepairWaiting _, Fact.StateReceived _ -> true;
      case Fact.BackupWritten f -> true;
      case Fact.BackupChecked f -> true;
      case Fact.BackupRestored f -> true;
      case Fact.QuorumRecovered f -> true;
      case Fact.Level f -> false;
    };
  }
}
