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
import org.jspecify.annotations.Nullable;

/** Counts the clients' requests by the time at which they were due. Not thread-safe. */
final class DueRequestCounter {
  private final FactSink clock;
  private final Map<Key, Tally> tallies =
      new TreeMap<>(
          Comparator.comparingLong(Key::slotMs)
              .thenComparing(Key::priority)
              .thenComparing(Key::kind, Comparator.nullsFirst(Comparator.naturalOrder())));
  private boolean separatesKinds;

  /**
   * A request without an outcome.
   *
   * @param pausedMicros how long the machine had paused before it
   */
  record OpenRequest(
      RequestClass request, Key key, long dueMicros, long pausedMicros, long wokeMicros) {}

  record Key(long slotMs, RequestPriority priority, @Nullable RequestKind kind) {}

  private static final class Tally {
    final Map<Long, Long> latencies = new TreeMap<>();
    long due;
    long served;
    long fromReplica;
    long refused;
    long failed;
    long notKnown;
    long notSent;
    long staleMs;

    DueRequests report(Key key) {
      return new DueRequests(
          key.slotMs,
          key.priority,
          new RequestCounts(due, served, fromReplica, refused, failed, notKnown, notSent),
          new Latencies(latencies),
          key.kind,
          fromReplica == 0 ? null : (Long) staleMs);
    }
  }

  DueRequestCounter(FactSink clock) {
    this.clock = clock;
  }

  /** A shop's searches and product pages have the same priority. */
  void setSeparatesKinds(boolean separates) {
    separatesKinds = separates;
  }

  OpenRequest recordArrival(RequestClass request, long lateMicros) {
    long dueMicros = clock.nowMicros() - lateMicros;
    Key key = keyOf(dueMicros, request.priority(), request.kind());
    if (request.kind() != RequestKind.ADMIN) {
      tally(key).due++;
    }
    return new OpenRequest(request, key, dueMicros, clock.pausedMicros(), clock.wokeMicros());
  }

  void recordNotSent(RequestPriority priority, @Nullable RequestKind kind, long lateMicros) {
    Tally tally = tally(keyOf(clock.nowMicros() - lateMicros, priority, kind));
    tally.due++;
    tally.notSent++;
  }

  void recordResult(OpenRequest open, OperationResult result) {
    if (open.request.kind() == RequestKind.ADMIN) {
      return;
    }
    Tally tally = tally(open.key);
    long micros = clock.nowMicros() - open.dueMicros - (clock.pausedMicros() - open.pausedMicros);
    if (result instanceof OperationResult.Ok || result instanceof OperationResult.Stale) {
      tally.latencies.merge(Latencies.bucketMs(micros), 1L, Long::sum);
    } else if (clock.wokeMicros() > open.wokeMicros) {
      tally.due--; // a sleep used up its time, so it says nothing about the cluster
      return;
    }
    switch (result) {
      case OperationResult.Stale stale when open.request.kind() != RequestKind.LOCAL_READ -> {
        tally.fromReplica++;
        tally.staleMs = Math.max(tally.staleMs, stale.ageMs());
      }
      case OperationResult.Ok _, OperationResult.Stale _ -> tally.served++;
      case OperationResult.Fail fail when Gateway.isRefusal(fail) -> tally.refused++;
      case OperationResult.Fail _ -> tally.failed++;
      case OperationResult.NotKnown _ -> tally.notKnown++;
    }
  }

  private Key keyOf(long dueMicros, RequestPriority priority, @Nullable RequestKind kind) {
    return new Key(DueRequests.slotMsOf(dueMicros), priority, separatesKinds ? kind : null);
  }

  private Tally tally(Key key) {
    return tallies.computeIfAbsent(key, _ -> new Tally());
  }

  /** What was counted since the last call, the oldest slot first. */
  List<DueRequests> drain() {
    List<DueRequests> reports =
        tallies.entrySet().stream().map(each -> each.getValue().report(each.getKey())).toList();
    tallies.clear();
    return reports;
  }
}
