package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.console.application.state.alarm.Situation.Phase;
import io.lifeboat.console.application.state.alarm.Situation.Replica;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Computes the conditions of the alarms from facts. Pure and immutable. For each condition it
 * records when it started and when it will end unless further facts arrive. {@link AlarmBook}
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
record AlarmWatch(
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
    @Nullable Situation last) {

  /**
   * A cluster that serves no client this long after starting is unlikely to recover without help.
   */
  static final long START_LIMIT_MICROS = 60_000_000;

  static final AlarmWatch START =
      new AlarmWatch(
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

  AlarmWatch {
    signals = Map.copyOf(signals);
  }

  /**
   * The conditions after another fact.
   *
   * @param after the state of the console including this fact
   */
  @SuppressWarnings("ReferenceEquality") // A wrong result of this comparison only costs time.
  AlarmWatch next(FactRecord record, Situation after) {
    boolean watched = after.phase() == Phase.STARTING || after.phase() == Phase.RUNNING;
    if (!watched || (isBeside(record.fact()) && after.broken().size() == brokenBefore)) {
      return this;
    }
    long at = record.atMicros();
    Long from = settledFrom(after, at);
    boolean isAsBefore = settled && after.equals(last);
    NodeMap<Long> running = isAsBefore ? runningSince : running(after.replicas(), at);
    Pauses nextPauses = pauses.next(record);
    boolean up = settled || after.phase() == Phase.RUNNING;
    LeaderChangeTimes nextChanges = up ? changes.next(record) : changes.nextAtStart(record);
    CommitLag nextLag = lag.next(record, running.keySet());
    ApplyStall nextStall = stall.next(record, running.keySet());
    LinkHealth nextLinks =
        links.next(record, after, running, Math.max(from, nextPauses.overMicros()));
    ProgressSignals nextProgress = progress.next(running, nextLag, nextStall, at);
    boolean areLinksAsBefore =
        nextLinks == links || (isSound(nextLinks, after) && isSound(links, after));
    if (isAsBefore
        && nextPauses == pauses
        && nextChanges == changes
        && areLinksAsBefore
        && at < firstEndMicros) {
      Map<AlarmKey, Signal> next = signals(nextProgress, after, from);
      return new AlarmWatch(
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
          firstEnd(next),
          after);
    }

    SignalBook found = new SignalBook(signals, after.electionTimeoutMs(), from, nextPauses, at);
    found.cluster(AlarmKind.NO_LEADER, !after.isLed());
    found.cluster(AlarmKind.QUORUM_LOST, after.margin() < 0);
    found.cluster(
        AlarmKind.QUORUM_MARGIN_ZERO, after.margin() == 0 && after.available() < after.members());
    found.unserved(after.unservedSinceMicros());
    after.down().forEach(node -> found.down(node, after.margin()));
    for (NodeId node : after.silent()) {
      AlarmKey down = new AlarmKey(AlarmKind.NODE_DOWN, new AlarmSubject.Node(node));
      found.entitle(down, Text.of(AlarmMsg.NODE_SILENT, node));
    }
    found.until(AlarmKey.cluster(AlarmKind.LEADER_FLAPPING), nextChanges.tooManyUntilMicros());
    for (Replica replica : after.replicas()) {
      if (running.containsKey(replica.node())) {
        found.node(AlarmKind.STALE_LEADER, replica.node(), up && replica.staleLeader());
      }
    }
    nextProgress.enter(found);
    if (!isSound(nextLinks, after)) {
      nextLinks
          .degradedUntil(after, running.keySet())
          .forEach(
              (subject, until) -> {
                found.until(key(subject), until);
                NetworkGroups.cutTitle(subject, running.keySet(), after.cut())
                    .ifPresent(title -> found.entitle(key(subject), title));
              });
    }
    after.damage().enter(found);
    after.degradation().enter(found);
    after.fullDisks().forEach(found::disk);
    found.cluster(AlarmKind.CERTIFICATE_REFUSED, !after.certificates().refused().isEmpty());
    NetworkGroups.onEveryLink(after.certificates().refused())
        .ifPresent(
            node ->
                found.entitle(
                    AlarmKey.cluster(AlarmKind.CERTIFICATE_REFUSED),
                    Text.of(AlarmMsg.CERTIFICATE_REFUSED_AT, node)));
    for (CertificateInfo certificate : after.certificates().all()) {
      found.cluster(AlarmKind.CERTIFICATE_EXPIRING, certificate.needsRenewal());
    }
    after.broken().forEach(found::broken);
    Map<AlarmKey, Signal> next = sameIfEqual(found.signals());
    return new AlarmWatch(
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
        firstEnd(next),
        after);
  }

  /** The conditions at {@link ProgressSignals#dueMicros()}, if no fact has come until then. */
  AlarmWatch whenDue() {
    ProgressSignals next = progress.next(runningSince, lag, stall, progress.dueMicros());
    Map<AlarmKey, Signal> found =
        signals(next, Objects.requireNonNull(last), Objects.requireNonNull(settledMicros));
    return new AlarmWatch(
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
        firstEnd(found),
        last);
  }

  /** The signals when only the progress of nodes has changed, usually the same object. */
  private Map<AlarmKey, Signal> signals(ProgressSignals next, Situation now, long from) {
    if (next.isLike(progress)) {
      return signals;
    }
    SignalBook found =
        new SignalBook(signals, now.electionTimeoutMs(), from, pauses, next.atMicros());
    found.keepAllExcept(ProgressSignals.KINDS);
    next.enter(found);
    return sameIfEqual(found.signals());
  }

  /** The book compares the signals with every fact, which is immediate for the same object. */
  private Map<AlarmKey, Signal> sameIfEqual(Map<AlarmKey, Signal> found) {
    return found.equals(signals) ? signals : found;
  }

  @SuppressWarnings("ReferenceEquality") // A wrong result of this comparison only costs time.
  private long firstEnd(Map<AlarmKey, Signal> next) {
    if (next == signals) {
      return firstEndMicros;
    }
    long first = Signal.NO_END;
    for (Signal signal : next.values()) {
      first = Math.min(first, signal.untilMicros());
    }
    return first;
  }

  private static boolean isSound(LinkHealth health, Situation now) {
    return health.bad().isEmpty() && now.cut().isEmpty();
  }

  private static AlarmKey key(AlarmSubject subject) {
    return new AlarmKey(AlarmKind.LINK_DEGRADED, subject);
  }

  /** Whether this is one of the frequent facts that no condition depends on. */
  static boolean isBeside(Fact fact) {
    return fact instanceof Fact.MessageSent
        || fact instanceof Fact.MessageAnswered
        || fact instanceof Fact.MessageUnanswered
        || fact instanceof Fact.LeaderHeard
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
  private Long settledFrom(Situation now, long at) {
    long limit = settledMicros == null ? at + START_LIMIT_MICROS : settledMicros;
    boolean hasFailed =
        !now.down().isEmpty()
            && Quorum.margin(now.members(), now.members() - now.down().size()) < 0;
    return (now.phase() == Phase.RUNNING || hasFailed) && !settled ? Math.min(limit, at) : limit;
  }

  private NodeMap<Long> running(List<Replica> replicas, long at) {
    NodeMap<Long> next = NodeMap.empty();
    for (Replica replica : replicas) {
      if (replica.runs()) {
        next = next.with(replica.node(), runningSince.getOrDefault(replica.node(), at));
      }
    }
    return next;
  }
}
