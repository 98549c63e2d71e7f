package io.lifeboat.console.application.state.alarm;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.console.application.state.alarm.AlarmContext.Phase;
import io.lifeboat.console.application.state.alarm.AlarmContext.Replica;
import io.lifeboat.console.application.state.alarm.AlarmContext.Voters;
import io.lifeboat.console.application.text.Text;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the conditions of the alarms from facts. Pure and immutable. For each condition it
 * records when it started and when it will end unless further facts arrive. {@link AlarmRegistry}
 * handles delays, states and operators.
 *
 * @param settledMicros the end of the startup grace period, after which a missing leader or member
 *     counts; null before the start
 * @param settled whether the first leader has been ready
 * @param runningSince when each running node started
 * @param pauses when the whole process was paused
 * @param brokenBefore how many properties were known to be violated
 * @param progress which conditions on the progress of replicas are among the signals
 * @param signals the conditions that hold, by alarm
 * @param firstEndMicros when the first of these conditions ends without further facts
 * @param last the state of the console in which they were found
 */
record AlarmConditionMonitor(
    @Nullable Long settledMicros,
    boolean settled,
    NodeMap<Long> runningSince,
    LeaderChangeTimes changes,
    CommitLag lag,
    ApplyStall stall,
    LinkHealth links,
    Pauses pauses,
    int brokenBefore,
    ProgressSignals progress,
    Map<AlarmKey, Signal> signals,
    long firstEndMicros,
    @Nullable AlarmContext last) {

  /**
   * A cluster that serves no client this long after starting is unlikely to recover without help.
   */
  static final long START_LIMIT_MICROS = 60_000_000;

  static final AlarmConditionMonitor START =
      new AlarmConditionMonitor(
          null,
          false,
          NodeMap.empty(),
          LeaderChangeTimes.NONE,
          CommitLag.NONE,
          ApplyStall.NONE,
          LinkHealth.NONE,
          Pauses.NONE,
          0,
          ProgressSignals.NONE,
          Map.of(),
          Signal.NO_END,
          null);

  AlarmConditionMonitor {
    signals = ImmutableMap.copyOf(signals);
  }

  /**
   * The conditions after another fact.
   *
   * @param after the state of the console including this fact
   */
  @SuppressWarnings("ReferenceEquality") // A wrong result of this comparison only costs time.
  AlarmConditionMonitor next(FactRecord record, AlarmContext after) {
    boolean watched = after.phase() == Phase.STARTING || after.phase() == Phase.RUNNING;
    if (!watched || (isIrrelevant(record.fact()) && after.broken().size() == brokenBefore)) {
      return this;
    }
    long at = record.atMicros();
    Long from = startupEndMicros(after, at);
    boolean isAsBefore = settled && after.equals(last);
    NodeMap<Long> running = isAsBefore ? runningSince : updateRunningSince(after.replicas(), at);
    Pauses nextPauses = pauses.next(record);
    boolean up = settled || after.phase() == Phase.RUNNING;
    LeaderChangeTimes nextChanges = up ? changes.next(record) : changes.nextDuringStartup(record);
    CommitLag nextLag = lag.next(record, running.keySet());
    ApplyStall nextStall = stall.next(record, running.keySet());
    LinkHealth nextLinks =
        links.next(record, after, running, Math.max(from, nextPauses.lastEndMicros()));
    ProgressSignals nextProgress = progress.next(running, nextLag, nextStall, at);
    boolean areLinksAsBefore =
        nextLinks == links || (areLinksHealthy(nextLinks, after) && areLinksHealthy(links, after));
    if (isAsBefore
        && nextPauses == pauses
        && nextChanges == changes
        && areLinksAsBefore
        && at < firstEndMicros) {
      Map<AlarmKey, Signal> next = signals(nextProgress, after, from);
      return new AlarmConditionMonitor(
          from,
          true,
          running,
          changes,
          nextLag,
          nextStall,
          nextLinks,
          pauses,
          brokenBefore,
          nextProgress,
          next,
          earliestEnd(next),
          after);
    }

    Voters voters = after.voters();
    SignalCollector collector =
        new SignalCollector(signals, after.timing().electionTimeoutMs(), from, nextPauses, at);
    collector.addClusterCondition(AlarmKind.NO_LEADER, !after.service().isLed());
    collector.addClusterCondition(AlarmKind.QUORUM_LOST, voters.margin() < 0);
    collector.addClusterCondition(
        AlarmKind.QUORUM_MARGIN_ZERO, voters.margin() == 0 && voters.available() < voters.count());
    collector.addServiceUnavailable(after.service().unservedSinceMicros());
    voters.down().forEach(node -> collector.addNodeDown(node, voters.reserve()));
    for (NodeId node : voters.silent()) {
      AlarmKey down = new AlarmKey(AlarmKind.NODE_DOWN, new AlarmSubject.Node(node));
      collector.setTitle(down, Text.of(AlarmMsg.NODE_SILENT, node));
    }
    collector.addUntil(
        AlarmKey.cluster(AlarmKind.LEADER_FLAPPING), nextChanges.tooManyUntilMicros());
    for (Replica replica : after.replicas()) {
      if (running.containsKey(replica.node())) {
        collector.addNodeCondition(
            AlarmKind.STALE_LEADER, replica.node(), up && replica.staleLeader());
      }
    }
    nextProgress.addSignalsTo(collector);
    if (!areLinksHealthy(nextLinks, after)) {
      Set<NodeId> linked =
          signals.keySet().stream().anyMatch(key -> key.kind() == AlarmKind.LINK_DEGRADED)
              ? watchedNodes(after)
              : running.keySet();
      nextLinks
          .degradedUntil(after, linked)
          .forEach((subject, until) -> {
            collector.addUntil(key(subject), until);
            NetworkGroups.cutTitle(subject, linked, after.cut())
                .ifPresent(title -> collector.setTitle(key(subject), title));
          });
    }
    FailingRequests failing = after.service().failing();
    if (failing != null) {
      failing.addSignalTo(collector);
    }
    after.damage().addSignalsTo(collector);
    after.degradation().addSignalsTo(collector);
    after.conditions().forEach(collector::add);
    after.broken().forEach(collector::addViolation);
    Map<AlarmKey, Signal> next = reuseIfEqual(collector.signals());
    return new AlarmConditionMonitor(
        from,
        up,
        running,
        nextChanges,
        nextLag,
        nextStall,
        nextLinks,
        nextPauses,
        after.broken().size(),
        nextProgress,
        next,
        earliestEnd(next),
        after);
  }

  /** The conditions that may raise an alarm. */
  Map<AlarmKey, Signal> announced() {
    if (last == null || !last.symptomsOnly()) {
      return signals;
    }
    Map<AlarmKey, Signal> symptoms = new HashMap<>(signals);
    symptoms.keySet().removeIf(key -> !key.kind().isSymptom() && !key.kind().isAlert());
    return symptoms;
  }

  /** The conditions at {@link ProgressSignals#dueMicros()}, if no fact has come until then. */
  AlarmConditionMonitor advanceToDueTime() {
    ProgressSignals next = progress.next(runningSince, lag, stall, progress.dueMicros());
    Map<AlarmKey, Signal> found =
        signals(next, Objects.requireNonNull(last), Objects.requireNonNull(settledMicros));
    return new AlarmConditionMonitor(
        settledMicros,
        settled,
        runningSince,
        changes,
        lag,
        stall,
        links,
        pauses,
        brokenBefore,
        next,
        found,
        earliestEnd(found),
        last);
  }

  /** The signals when only the progress of nodes has changed, usually the same object. */
  private Map<AlarmKey, Signal> signals(ProgressSignals next, AlarmContext context, long from) {
    if (next.hasSameConditions(progress)) {
      return signals;
    }
    SignalCollector collector =
        new SignalCollector(
            signals, context.timing().electionTimeoutMs(), from, pauses, next.atMicros());
    collector.keepAllExcept(ProgressSignals.KINDS);
    next.addSignalsTo(collector);
    return reuseIfEqual(collector.signals());
  }

  /** The book compares the signals with every fact, which is immediate for the same object. */
  private Map<AlarmKey, Signal> reuseIfEqual(Map<AlarmKey, Signal> found) {
    return found.equals(signals) ? signals : found;
  }

  @SuppressWarnings("ReferenceEquality") // A wrong result of this comparison only costs time.
  private long earliestEnd(Map<AlarmKey, Signal> next) {
    if (next == signals) {
      return firstEndMicros;
    }
    long first = Signal.NO_END;
    for (Signal signal : next.values()) {
      first = Math.min(first, signal.untilMicros());
    }
    return first;
  }

  /** A cut link stays cut when one of its nodes stops, so its alarm must not clear. */
  private static Set<NodeId> watchedNodes(AlarmContext context) {
    Set<NodeId> nodes = new HashSet<>();
    context.cut().forEach(link -> Collections.addAll(nodes, link.from(), link.to()));
    return context.replicas().stream()
        .filter(replica -> replica.runs() || nodes.contains(replica.node()))
        .map(Replica::node)
        .collect(Collectors.toSet());
  }

  private static boolean areLinksHealthy(LinkHealth health, AlarmContext context) {
    return health.bad().isEmpty() && context.cut().isEmpty();
  }

  private static AlarmKey key(AlarmSubject subject) {
    return new AlarmKey(AlarmKind.LINK_DEGRADED, subject);
  }

  /** Whether this is one of the frequent facts that no condition depends on. */
  static boolean isIrrelevant(Fact fact) {
    return fact instanceof Fact.MessageSent
        || fact instanceof Fact.MessageAnswered
        || fact instanceof Fact.MessageUnanswered
        || fact instanceof Fact.LeaderHeard
        || fact instanceof Fact.ElectionTimer
        || fact instanceof Fact.ReplicaDigest
        || fact instanceof Fact.ClientOperations
        || fact instanceof Fact.HealthMeasured
        || fact instanceof Fact.ClientTally
        || fact instanceof Fact.WritesCounted
        || fact instanceof Fact.LogBlock
        || fact instanceof Fact.LogShape
        || fact instanceof Fact.Replication
        || fact instanceof Fact.Suspicions;
  }

  /** The start is over with the first service, or when too many nodes have ended to get there. */
  private Long startupEndMicros(AlarmContext context, long at) {
    long limit = settledMicros == null ? at + START_LIMIT_MICROS : settledMicros;
    Voters voters = context.voters();
    boolean hasFailed =
        !voters.down().isEmpty()
            && Quorum.margin(voters.count(), voters.count() - voters.down().size()) < 0;
    return (context.phase() == Phase.RUNNING || hasFailed) && !settled
        ? Math.min(limit, at)
        : limit;
  }

  private NodeMap<Long> updateRunningSince(List<Replica> replicas, long at) {
    NodeMap<Long> next = NodeMap.empty();
    for (Replica replica : replicas) {
      if (replica.runs()) {
        next = next.with(replica.node(), runningSince.getOrDefault(replica.node(), at));
      }
    }
    return next;
  }
}
