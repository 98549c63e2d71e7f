package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the clients' requests by the time at which they were due. Not thread-safe. */
final class DueRequestCounter {
  private final FactSink clock;
  private final Map<Key, Tally> tallies =
      new TreeMap<>(Comparator.comparingLong(Key::slotMs).thenComparing(Key::priority));

  /**
   * A request without an outcome.
   *
   * @param pausedMicros how long the machine had paused before it
   */
  record OpenRequest(RequestClass request, long dueMicros, long pausedMicros, long wokeMicros) {}

  private record Key(long slotMs, RequestPriority priority) {}

  private static final class Tally {
    final Map<Long, Long> latencies = new TreeMap<>();
    long due;
    long served;
    long fromReplica;
    long refused;
    long failed;
    long notKnown;
    long notSent;

    DueRequests report(Key key) {
      return new DueRequests(
          key.slotMs,
          key.priority,
          new RequestCounts(due, served, fromReplica, refused, failed, notKnown, notSent),
          new Latencies(latencies));
    }
  }

  DueRequestCounter(FactSink clock) {
    this.clock = clock;
  }

  OpenRequest recordArrival(RequestClass request, long lateMicros) {
    long dueMicros = clock.nowMicros() - lateMicros;
    if (request.kind() != RequestKind.ADMIN) {
      tally(dueMicros, request.priority()).due++;
    }
    return new OpenRequest(request, dueMicros, clock.pausedMicros(), clock.wokeMicros());
  }

  void recordNotSent(RequestPriority priority, long lateMicros) {
    Tally tally = tally(clock.nowMicros() - lateMicros, priority);
    tally.due++;
    tally.notSent++;
  }

  void recordResult(OpenRequest open, OperationResult result) {
    if (open.request.kind() == RequestKind.ADMIN) {
      return;
    }
    Tally tally = tally(open.dueMicros, open.request.priority());
    long micros = clock.nowMicros() - open.dueMicros - (clock.pausedMicros() - open.pausedMicros);
    if (result instanceof OperationResult.Ok || result instanceof OperationResult.Stale) {
      tally.latencies.merge(Latencies.bucketMs(micros), 1L, Long::sum);
    } else if (clock.wokeMicros() > open.wokeMicros) {
      tally.due--; // a sleep used up its time, so it says nothing about the cluster
      return;
    }
    switch (result) {
      case OperationResult.Stale _ when open.request.kind() != RequestKind.LOCAL_READ ->
          tally.fromReplica++;
      case OperationResult.Ok _, OperationResult.Stale _ -> tally.served++;
      case OperationResult.Fail fail when Gateway.isRefusal(fail) -> tally.refused++;
      case OperationResult.Fail _ -> tally.failed++;
      case OperationResult.NotKnown _ -> tally.notKnown++;
    }
  }

  private Tally tally(long dueMicros, RequestPriority priority) {
    return tallies.computeIfAbsent(
        new Key(DueRequests.slotMsOf(dueMicros), priority), key -> new Tally());
  }

  /** What was counted since the last call, the oldest slot first. */
  List<DueRequests> drain() {
    List<DueRequests> reports =
        tallies.entrySet().stream().map(each -> each.getValue().report(each.getKey())).toList();
    tallies.clear();
    return reports;
  }
}
