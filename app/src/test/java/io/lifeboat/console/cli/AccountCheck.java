package io.lifeboat.console.cli;

import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.WorkersState;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.Worker;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the outcomes in the clients' account with the load's rate times the time in which it
 * ran. Rate and time come from the settings, the faults and the client history, not from the
 * account.
 */
final class AccountCheck {
  private final Map<CommandId, Command> commands = new HashMap<>();
  private final Map<String, Command> faults = new HashMap<>();
  private final long loadEndMicros;
  private ServiceAccount account = ServiceAccount.EMPTY;
  private WorkersState workers = WorkersState.NONE;
  private int usualRate;
  private int highestRate;
  private long countedUntilMicros;
  private double expected;

  private AccountCheck(List<ClientOperation> operations) {
    LongSummaryStatistics load =
        operations.stream()
            .filter(each -> !each.client().startsWith("audit"))
            .mapToLong(ClientOperation::calledMicros)
            .summaryStatistics();
    countedUntilMicros = load.getCount() == 0 ? 0 : load.getMin();
    // The last audit ends an overload that is still active, and no fact says so.
    loadEndMicros =
        operations.stream()
            .mapToLong(ClientOperation::calledMicros)
            .filter(called -> called > load.getMax())
            .min()
            .orElse(Long.MAX_VALUE);
  }

  /** Describes a difference of more than 1 % and one batch. */
  static Optional<String> mismatchIn(List<FactRecord> facts) {
    AccountCheck check = new AccountCheck(operationsIn(facts));
    facts.forEach(check::accept);
    RequestCounts counts = check.account.total().counts();
    double allowed = Math.max(check.expected / 100, check.highestRate / 4.0);
    return Math.abs(counts.ended() - check.expected) <= allowed && counts.ended() == counts.due()
        ? Optional.empty()
        : Optional.of(Math.round(check.expected) + " were due, but the account has " + counts);
  }

  private static List<ClientOperation> operationsIn(List<FactRecord> facts) {
    return facts.stream()
        .map(FactRecord::fact)
        .filter(Fact.OperationHistory.class::isInstance)
        .flatMap(fact -> ((Fact.OperationHistory) fact).operations().stream())
        .toList();
  }

  private void accept(FactRecord record) {
    account = account.next(record);
    highestRate = Math.max(highestRate, rate());
    long until = Math.min(record.atMicros(), loadEndMicros);
    expected += (rate() + workersReadRate()) * Math.max(0, until - countedUntilMicros) / 1e6;
    countedUntilMicros = Math.max(countedUntilMicros, record.atMicros());
    workers = workers.next(record.fact());
    switch (record.fact()) {
      case Fact.MachinePaused pause ->
          countedUntilMicros =
              Math.max(countedUntilMicros, record.atMicros() + pause.pausedMs() * 1_000);
      case Fact.LeaseWritten _ -> expected++;
      case Fact.WorkloadChanged(var load) ->
          usualRate = load.enabled() ? load.operationsPerSecond() : 0;
      case Fact.CommandRequested request -> {
        commands.put(request.id(), request.command());
        if (request.command() instanceof OperatorCommand.ClientRead
            || request.command() instanceof OperatorCommand.ClientWrite) {
          expected++;
        }
      }
      case Fact.FaultChanged fault when fault.phase().isActive() ->
          faults.putIfAbsent(fault.id(), commands.get(record.cause()));
      case Fact.FaultChanged fault -> faults.remove(fault.id());
      default -> {}
    }
  }

  private int rate() {
    int base = usualRate;
    int extra = 0;
    for (Command fault : faults.values()) {
      if (fault instanceof NemesisCommand.Overload overload) {
        base = overload.requestsPerSecond();
      } else if (fault instanceof NemesisCommand.LoadBurst burst) {
        extra += burst.operationsPerSecond();
      }
    }
    return base + Math.min(extra, NemesisCommand.LoadBurst.MAX_RATE);
  }

  /** Each worker reads the lease once in a retry period. */
  private double workersReadRate() {
    LeaseTimes times = workers.times();
    return times == null
        ? 0
        : workers.all().stream()
                .filter(each -> each.status() == Worker.Status.RUNNING && !each.cutOff())
                .count()
            * 1e3
            / times.retryMs();
  }
}
