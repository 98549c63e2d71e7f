package io.lifeboat.cluster.scenario;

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
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FailoverTracker;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of a run according to its facts, guarded by one lock. This is the only place where the
 * runner waits: for a condition on the facts, with a time limit.
 */
final class RunState implements FactListener {
  private static final long CALM_MS = 1_000;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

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
  private long lastAtMicros;
  private long lastSequence;
  private final AtomicLong elections = new AtomicLong();
  private volatile long lastElectionMicros;
  private long missing;
  private boolean leaderReady;
  private boolean firstWrite;
  private long quietSequence;
  private long calmMs;

  RunState(Random random) {
    this.targets = new TargetResolver(picture, random);
  }

  @Override
  public void onFact(FactRecord record) {
    lock.lock();
    try {
      applyFact(record);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  List<Fact.RepairChanged> repairs() {
    return List.copyOf(repairs.values());
  }

  long elections() {
    return elections.get();
  }

  long lastElectionMicros() {
    return lastElectionMicros;
  }

  LeaderlessService leaderless() {
    return leaderless;
  }

  Reaction reaction() {
    lock.lock();
    try {
      return reaction.reaction();
    } finally {
      lock.unlock();
    }
  }

  private void applyFact(FactRecord record) {
    lastAtMicros = record.atMicros();
    lastSequence = record.sequence();
    safety = safety.next(record);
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
        elections.incrementAndGet();
        lastElectionMicros = record.atMicros();
      }
      case Fact.LeaderReady ready -> leaderReady = true;
      case Fact.FirstWriteAcknowledged first -> firstWrite = true;
      case Fact.FactsDropped dropped -> missing += dropped.count();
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
  void signal() {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits until the condition holds, up to a time limit. Returns whether it holds. */
  boolean await(BooleanSupplier condition, long limitNanos) throws InterruptedException {
    lock.lock();
    try {
      long left = limitNanos;
      while (!condition.getAsBoolean()) {
        if (left <= 0) {
          return false;
        }
        left = changed.awaitNanos(left);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  boolean awaitMs(BooleanSupplier condition, long limitMs) throws InterruptedException {
    return await(condition, TimeUnit.MILLISECONDS.toNanos(limitMs));
  }

  /** Waits for a fixed time, for cases where no fact signals completion. */
  void sleepMs(long ms) throws InterruptedException {
    awaitMs(() -> false, ms);
  }

  private <T> T withLock(Supplier<T> read) {
    lock.lock();
    try {
      return read.get();
    } finally {
      lock.unlock();
    }
  }

  /** Resolves targets. Use it only within {@link #resolve}. */
  <T> T resolve(Function<TargetResolver, T> question) {
    return withLock(() -> question.apply(targets));
  }

  /** Asks about a recovery. Use the picture only within the question. */
  <T> T queryRecovery(Function<RecoveryState, T> question) {
    return withLock(() -> question.apply(recovery));
  }

  /** The first event after the fact with this number that fits the trigger, or null. */
  RecentEvents.@Nullable Event findEvent(Trigger trigger, long afterSequence) {
    lock.lock();
    try {
      return events.findFirst(trigger, afterSequence);
    } finally {
      lock.unlock();
    }
  }

  long survivorStarted() {
    return events.survivorStarted();
  }

  /** Makes the nodes of this event the targets "event-node" and "event-peer". */
  void setTargetEvent(RecentEvents.@Nullable Event event) {
    lock.lock();
    try {
      targets.setEventNodes(
          event == null ? null : event.node(), event == null ? null : event.peer());
    } finally {
      lock.unlock();
    }
  }

  /** A command was submitted. Its facts may come a moment later. */
  void onSubmitted(CommandId id, Command command) {
    lock.lock();
    try {
      picture.submitted(id, command);
    } finally {
      lock.unlock();
    }
  }

  /** Whether the facts of these commands have arrived. They follow the outcomes a moment later. */
  boolean areReported(Set<CommandId> commands) {
    return withLock(() -> commands.stream().noneMatch(picture.commands()::isInFlight));
  }

  /** The active faults that these commands injected. */
  List<String> faultsOf(Set<CommandId> commands) {
    return withLock(() -> faults.faultsOf(commands));
  }

  List<Outcome> failedRevertsOf(Set<CommandId> commands) {
    return withLock(() -> faults.failedRevertsOf(commands));
  }

  boolean isLeaderReady() {
    return withLock(() -> leaderReady);
  }

  boolean isFirstWriteAcknowledged() {
    return withLock(() -> firstWrite);
  }

  /** Whether all client requests have been answered for one full second after the first write. */
  boolean isServingSteadily() {
    return withLock(() -> calmMs >= CALM_MS);
  }

  /** Whether a period that ended without open operations was reported after this fact. */
  boolean isQuietSince(long sequence) {
    return withLock(() -> quietSequence > sequence);
  }

  boolean isDigestVerdictReached() {
    return withLock(() -> digests.agreement().agree() != null);
  }

  long lastAtMicros() {
    return withLock(() -> lastAtMicros);
  }

  long lastSequence() {
    return withLock(() -> lastSequence);
  }

  long unavailableMs(long fromMicros, long toMicros) {
    return withLock(() -> availability.unavailableMs(fromMicros, toMicros));
  }

  long missingFactCount() {
    return withLock(() -> missing);
  }

  SafetyChecker safety() {
    return withLock(() -> safety);
  }

  CheckResult digests() {
    return withLock(digests::result);
  }

  DigestAgreement.Agreement agreement() {
    return withLock(digests::agreement);
  }

  OperationCounter.Totals operations() {
    return withLock(operations::totals);
  }

  List<Failover> failovers() {
    return withLock(failovers::failovers);
  }
}
