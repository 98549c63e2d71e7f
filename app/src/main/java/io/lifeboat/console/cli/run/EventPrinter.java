package io.lifeboat.console.cli.run;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Threads;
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
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.run.RecordedRun.Verbosity;
import java.io.PrintWriter;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Prints one line for each event of a run, on a separate thread. Overflow policy of its queue:
 * <em>drop newest</em>. The number of dropped events is printed at the end.
 */
final class EventPrinter implements RunListener, AutoCloseable {
  private static final int CAPACITY = 65_536;
  private static final int SIMULATED_BACKLOG = 2_048;
  private static final long ROOM_POLL_NANOS = 1_000_000;
  private static final long POLL_MS = 50;
  private static final long CLOSE_LIMIT_MS = 5_000;
  private static final double MICROS_PER_SECOND = 1_000_000;
  private static final long NOT_STARTED = Long.MAX_VALUE;
  private static final int TIME_WIDTH = 10;

  private final PrintWriter out;
  private final Messages messages;
  private final boolean printsAll;
  private final BlockingQueue<FactRecord> queue = new ArrayBlockingQueue<>(CAPACITY);
  private final AtomicLong notTold = new AtomicLong();
  private final StartupSummary startup;
  private final Thread thread;
  private volatile boolean closing;
  private volatile boolean isSimulated;
  private volatile long startMicros = NOT_STARTED;

  EventPrinter(PrintWriter out, Messages messages, Verbosity verbosity) {
    this.out = out;
    this.messages = messages;
    this.printsAll = verbosity == Verbosity.EVERYTHING;
    this.startup = new StartupSummary(verbosity == Verbosity.SHORT_STARTUP);
    this.thread = new Thread(this::run, "narrative");
    this.thread.setDaemon(true);
    this.thread.start();
  }

  @Override
  public void onFact(FactRecord record) {
    if (record.fact() instanceof Fact.ClusterStarting starting) {
      isSimulated = starting.simulated();
    }
    // Simulated time stands still meanwhile, so the cluster can wait for the reader.
    while (isSimulated && queue.size() >= SIMULATED_BACKLOG && thread.isAlive()) {
      LockSupport.parkNanos(ROOM_POLL_NANOS);
    }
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
    Threads.join(thread, CLOSE_LIMIT_MS);
    if (notTold.get() > 0) {
      out.println(messages.get(CliMsg.RUN_NOT_NARRATED, notTold.get()));
    }
    out.println();
    out.flush();
  }

  private void run() {
    ConsoleReducer reducer = ConsoleReducer.initial();
    try {
      while (true) {
        boolean last = closing;
        FactRecord record = queue.poll(POLL_MS, TimeUnit.MILLISECONDS);
        long start = startMicros;
        if (record == null ? start != NOT_STARTED && queue.isEmpty() : record.atMicros() >= start) {
          startup.summarize(reducer.state()).forEach(this::printStartup);
        }
        if (record != null) {
          ConsoleReducer next = reducer.next(record);
          print(record, reducer, next);
          reducer = next;
        } else if (last) {
          startup.release().forEach(this::printStartup);
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void print(FactRecord record, ConsoleReducer before, ConsoleReducer after) {
    boolean worthALine =
        printsAll
            || shouldPrint(record.fact())
            || isReadResult(record.fact(), after.state())
            || isFirstSnapshotChunk(record.fact(), after.state());
    for (Narrator.NarratedEvent event : before.eventsOf(record, after)) {
      if (worthALine || event.isDerived()) {
        print(event.event());
        if (!event.isDerived()
            && record.fact() instanceof Fact.CommandCompleted completed
            && (completed.outcome() instanceof Outcome.Fail || hasKeptDamagedData(completed))) {
          out.println(
              " ".repeat(TIME_WIDTH + 2)
                  + PlainLine.of(messages.format(event.event().explanation())));
        }
      }
    }
    after.state().record().events().since(before.state().record().events()).stream()
        .filter(occurrence -> occurrence.category() == ClusterEvent.Category.ALARM)
        .forEach(this::print);
  }

  private void print(ClusterEvent event) {
    if (!startup.hold(event)) {
      printLine(event.atMicros(), event.title());
    }
  }

  private void printStartup(Text line) {
    printLine(Long.MIN_VALUE, line);
  }

  private void printLine(long atMicros, Text line) {
    out.println(formatTime(atMicros) + "  " + PlainLine.of(messages.format(line)));
  }

  /** Only the result of such a restore says where that data is. */
  private static boolean hasKeptDamagedData(Fact.CommandCompleted completed) {
    var result = completed.outcome().explanation().template();
    return result.equals(Explanation.DAMAGED_STATE_KEPT)
        || result.equals(Explanation.RESTART_AFTER_RESTORE);
  }

  /** The result of a read is always printed. */
  private static boolean isReadResult(Fact fact, ConsoleState state) {
    return fact instanceof Fact.CommandCompleted completed
        && state.commands().stream()
            .anyMatch(asked ->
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
  private static boolean shouldPrint(Fact fact) {
    return switch (fact) {
      case Fact.Level _,
          Fact.NodeStarting _,
          Fact.RoleChanged _,
          Fact.TermAdvanced _,
          Fact.MessageSent _,
          Fact.MessageAnswered _,
          Fact.MessageUnanswered _,
          Fact.LinkCut _,
          Fact.LinkHealed _,
          Fact.LinkDisturbed _,
          Fact.TreatmentsChanged _,
          Fact.LogEntries _,
          Fact.JournalRecords _,
          Fact.OperationHistory _ ->
          false;
      case Fact.CommandCompleted f -> !(f.outcome() instanceof Outcome.Ok) || hasKeptDamagedData(f);
      case Fact.FaultChanged f ->
          f.phase() == FaultPhase.VERIFIED
              || f.phase() == FaultPhase.COMPLETED
              || f.phase() == FaultPhase.FAILED;
      case Fact.ConfigurationChanged f -> f.index() > 0;
      case Fact.OperationsJudged f -> f.conflict() != null;
      default -> true;
    };
  }
}
