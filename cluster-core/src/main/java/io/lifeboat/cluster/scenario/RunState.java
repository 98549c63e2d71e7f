package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.account.WorkAccount;
import io.lifeboat.cluster.checker.AvailabilityTracker;
import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.DigestAgreement;
import io.lifeboat.cluster.checker.LeaderlessService;
import io.lifeboat.cluster.checker.OperationCounter;
import io.lifeboat.cluster.checker.Reaction;
import io.lifeboat.cluster.checker.ReactionTracker;
import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.ChangeSignal;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FailoverTracker;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state of a run according to its facts, guarded by one lock. This is the only place where the
 * runner waits: for a condition on the facts, with a time limit.
 */
final class RunState implements FactListener {
  private static final long CALM_MS = 1_000;

  final Environment environment;
  private final ChangeSignal changes;
  private final DigestAgreement digests = new DigestAgreement();
  private final AvailabilityTracker availability = new AvailabilityTracker();
  private final OperationCounter operations = new OperationCounter();
  private final Map<NodeId, Fact.RepairChanged> repairs = new TreeMap<>();
  private final LeaderlessService leaderless = new LeaderlessService();
  private final ReactionTracker reaction = new ReactionTracker();
  private final ClusterPicture picture = new ClusterPicture();
  private final RecentEvents events = new RecentEvents(picture);
  private final RecoveryState recovery = new RecoveryState(picture);
  private final TargetResolver targets;
  private final FaultCauses faults = new FaultCauses();
  private SafetyChecker safety = SafetyChecker.start();
  private FailoverTracker failovers = FailoverTracker.start();
  private ServiceAccount account = ServiceAccount.EMPTY;
  private WorkAccount work = WorkAccount.EMPTY;
  private long ledgerWrites;
  private long lastAtMicros;
  private long lastSequence;
  private long elections;
  private long lastElectionMicros;
  private long missingFacts;
  private boolean leaderReady;
  private boolean firstWrite;
  private long quietSequence;
  private long calmMs;

  RunState(Environment environment, Random random) {
    this.environment = environment;
    this.changes = new ChangeSignal(environment);
    this.targets = new TargetResolver(picture, random);
  }

  @Override
  public synchronized void onFact(FactRecord record) {
    applyFact(record);
    changes.signal();
  }

  synchronized List<Fact.RepairChanged> repairs() {
    return List.copyOf(repairs.values());
  }

  synchronized long elections() {
    return elections;
  }

  synchronized long lastElectionMicros() {
    return lastElectionMicros;
  }

  LeaderlessService leaderless() {
    return leaderless;
  }

  synchronized Reaction reaction() {
    return reaction.reaction();
  }

  private void applyFact(FactRecord record) {
    lastAtMicros = record.atMicros();
    lastSequence = record.sequence();
    safety = safety.next(record);
    account = account.next(record);
    work = work.next(record.fact(), record.atMicros());
    digests.accept(record);
    availability.accept(record);
    operations.accept(record);
    leaderless.accept(record);
    if (record.fact() instanceof Fact.RepairChanged repair) {
      // A new attempt does not hide the failure of the last one.
      repairs.merge(
          repair.node(),
          repair,
          (old, next) ->
              old.phase() == RepairPhase.FAILED && next.phase() == RepairPhase.STARTED
                  ? old
                  : next);
    }
    reaction.accept(record);
    picture.accept(record);
    events.accept(record);
    recovery.accept(record);
    faults.accept(record);
    failovers = failovers.next(record);
    switch (record.fact()) {
      case Fact.LeaderElected _ -> {
        elections++;
        lastElectionMicros = record.atMicros();
      }
      case Fact.LeaderReady ready -> leaderReady = true;
      case Fact.FirstWriteAcknowledged first -> firstWrite = true;
      case Fact.LedgerWritten _ -> ledgerWrites++;
      case Fact.FactsDropped dropped -> missingFacts += dropped.count();
      case Fact.ClientOperations period -> {
        quietSequence = isQuiet(period) ? record.sequence() : 0;
        calmMs = firstWrite && isHealthyPeriod(period) ? calmMs + period.periodMs() : 0;
      }
      default -> {
        // Handled above, or irrelevant here.
      }
    }
  }

  private static boolean isQuiet(Fact.ClientOperations period) {
    return period.inFlight() == 0;
  }

  /**
   * Whether every operation that ended in this period succeeded, and at least one did unless the
   * period was idle.
   */
  private static boolean isHealthyPeriod(Fact.ClientOperations period) {
    boolean answered = period.acknowledgedReads() + period.acknowledgedWrites() > 0;
    return period.refused() + period.failed() + period.notKnown() == 0
        && (answered || isQuiet(period));
  }

  /** Makes waiting threads check their conditions again. */
  synchronized void signal() {
    changes.signal();
  }

  /** Waits until the condition holds, up to a time limit. Returns whether it holds. */
  boolean await(BooleanSupplier condition, long limitNanos) throws InterruptedException {
    return changes.await(() -> holds(condition), Duration.ofNanos(limitNanos));
  }

  private synchronized boolean holds(BooleanSupplier condition) {
    return condition.getAsBoolean();
  }

  boolean awaitMs(BooleanSupplier condition, long limitMs) throws InterruptedException {
    return await(condition, TimeUnit.MILLISECONDS.toNanos(limitMs));
  }

  /** Waits for a fixed time, for cases where no fact signals completion. */
  void sleepMs(long ms) throws InterruptedException {
    awaitMs(() -> false, ms);
  }

  /** Resolves targets. Use it only within {@link #resolve}. */
  synchronized <T> T resolve(Function<TargetResolver, T> question) {
    return question.apply(targets);
  }

  /** Asks about a recovery. Use the picture only within the question. */
  synchronized <T> T queryRecovery(Function<RecoveryState, T> question) {
    return question.apply(recovery);
  }

  /** The first event after the fact with this number that fits the trigger, or null. */
  synchronized RecentEvents.@Nullable Event findEvent(Trigger trigger, long afterSequence) {
    return events.findFirst(trigger, afterSequence);
  }

  long survivorStarted() {
    return events.survivorStarted();
  }

  /** Makes the nodes of this event the targets "event-node" and "event-peer". */
  synchronized void setTargetEvent(RecentEvents.@Nullable Event event) {
    targets.setEventNodes(event == null ? null : event.node(), event == null ? null : event.peer());
  }

  /** A command was submitted. Its facts may come a moment later. */
  synchronized void onSubmitted(CommandId id, Command command) {
    picture.submitted(id, command);
  }

  /** Whether the facts of these commands have arrived. They follow the outcomes a moment later. */
  synchronized boolean areReported(Set<CommandId> commands) {
    return commands.stream().noneMatch(picture.commands()::isInFlight);
  }

  /** The active faults that these commands injected. */
  synchronized List<String> faultsOf(Set<CommandId> commands) {
    return faults.faultsOf(commands);
  }

  synchronized List<Outcome> failedRevertsOf(Set<CommandId> commands) {
    return faults.failedRevertsOf(commands);
  }

  synchronized boolean isLeaderReady() {
    return leaderReady;
  }

  synchronized boolean isFirstWriteAcknowledged() {
    return firstWrite;
  }

  /** Whether all client requests have been answered for one full second after the first write. */
  synchronized boolean isServingSteadily() {
    return calmMs >= CALM_MS;
  }

  /** Whether a period that ended without open operations was reported after this fact. */
  synchronized boolean isQuietSince(long sequence) {
    return quietSequence > sequence;
  }

  synchronized boolean isDigestVerdictReached() {
    return digests.agreement().agree() != null;
  }

  synchronized long lastAtMicros() {
    return lastAtMicros;
  }

  synchronized long lastSequence() {
    return lastSequence;
  }

  synchronized long unavailableMs(long fromMicros, long toMicros) {
    return availability.unavailableMs(fromMicros, toMicros);
  }

  synchronized long missingFactCount() {
    return missingFacts;
  }

  synchronized ServiceAccount account() {
    return account;
  }

  synchronized WorkCheck.Work work() {
    return new WorkCheck.Work(
        ledgerWrites, work.staleAccepted(), work.refused(), work.idleMicros(lastAtMicros) / 1_000);
  }

  synchronized SafetyChecker safety() {
    return safety;
  }

  synchronized CheckResult digests() {
    return digests.result();
  }

  synchronized DigestAgreement.Agreement agreement() {
    return digests.agreement();
  }

  synchronized OperationCounter.Totals operations() {
    return operations.totals();
  }

  synchronized List<Failover> failovers() {
    return failovers.failovers();
  }
}
