package io.lifeboat.cluster.network;

import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Exact counts of requests for each link and kind. Any thread counts; one thread reads and resets
 * the counts.
 */
public final class MessageCounters {
  private static final MessageKind[] KINDS = MessageKind.values();
  private static final int ENDPOINTS = 10;
  private static final int CUT = KINDS.length;
  private static final int REFUSED = KINDS.length + 1;
  private static final int UNANSWERED = KINDS.length + 2;
  private static final int LATE = KINDS.length + 3;
  private static final int ROUND_TRIPS = KINDS.length + 4;
  private static final int ROUND_TRIP_SUM = KINDS.length + 5;
  private static final int ROUND_TRIP_MAX = KINDS.length + 6;
  private static final int ROW = KINDS.length + 7;

  /**
   * The messages on one link since the last count, with the reasons for lost ones.
   *
   * @param cut lost because the link was cut
   * @param refused refused because no process accepted them
   * @param unanswered sent but not answered in time
   * @param late not answered in time because a fault delayed the request or the response
   * @param rttMicros mean round-trip time, or null when no Raft request was answered
   */
  public record LinkCount(
      NodeId from,
      NodeId to,
      Map<MessageKind, Long> sent,
      long cut,
      long refused,
      long unanswered,
      long late,
      @Nullable Long rttMicros,
      @Nullable Long rttMaxMicros) {
    public LinkTraffic asTraffic() {
      return new LinkTraffic(
          from, to, sent, cut + refused + unanswered + late, rttMicros, rttMaxMicros);
    }

    private boolean isEmpty() {
      return sent.isEmpty() && cut + refused + unanswered + late == 0 && rttMicros == null;
    }
  }

  private final AtomicLongArray counts = new AtomicLongArray(ENDPOINTS * ENDPOINTS * ROW);

  public void countSent(NodeId from, NodeId to, MessageKind kind) {
    counts.incrementAndGet(row(from, to) + kind.ordinal());
  }

  void countCut(NodeId from, NodeId to) {
    counts.incrementAndGet(row(from, to) + CUT);
  }

  public void countRefused(NodeId from, NodeId to) {
    counts.incrementAndGet(row(from, to) + REFUSED);
  }

  public void countUnanswered(NodeId from, NodeId to) {
    counts.incrementAndGet(row(from, to) + UNANSWERED);
  }

  public void countLate(NodeId from, NodeId to) {
    counts.incrementAndGet(row(from, to) + LATE);
  }

  public void recordRoundTrip(NodeId from, NodeId to, long micros) {
    int row = row(from, to);
    counts.incrementAndGet(row + ROUND_TRIPS);
    counts.addAndGet(row + ROUND_TRIP_SUM, micros);
    counts.accumulateAndGet(row + ROUND_TRIP_MAX, micros, Math::max);
  }

  void add(LinkCount more) {
    int row = row(more.from(), more.to());
    more.sent().forEach((kind, count) -> counts.addAndGet(row + kind.ordinal(), count));
    counts.addAndGet(row + CUT, more.cut());
    counts.addAndGet(row + REFUSED, more.refused());
    counts.addAndGet(row + UNANSWERED, more.unanswered());
    counts.addAndGet(row + LATE, more.late());
    if (more.rttMicros() != null && more.rttMaxMicros() != null) {
      recordRoundTrip(more.from(), more.to(), more.rttMicros());
      counts.accumulateAndGet(row + ROUND_TRIP_MAX, more.rttMaxMicros(), Math::max);
    }
  }

  /** The counts since the last call, without links that had no traffic. */
  public List<LinkCount> drain(List<NodeId> endpoints) {
    List<LinkCount> counted = new ArrayList<>();
    for (NodeId from : endpoints) {
      for (NodeId to : endpoints) {
        LinkCount count = drain(from, to);
        if (!count.isEmpty()) {
          counted.add(count);
        }
      }
    }
    return counted;
  }

  private LinkCount drain(NodeId from, NodeId to) {
    int row = row(from, to);
    Map<MessageKind, Long> sent = new EnumMap<>(MessageKind.class);
    for (MessageKind kind : KINDS) {
      long count = counts.getAndSet(row + kind.ordinal(), 0);
      if (count > 0) {
        sent.put(kind, count);
      }
    }
    long trips = counts.getAndSet(row + ROUND_TRIPS, 0);
    long sum = counts.getAndSet(row + ROUND_TRIP_SUM, 0);
    long max = counts.getAndSet(row + ROUND_TRIP_MAX, 0);
    return new LinkCount(
        from,
        to,
        sent,
        counts.getAndSet(row + CUT, 0),
        counts.getAndSet(row + REFUSED, 0),
        counts.getAndSet(row + UNANSWERED, 0),
        counts.getAndSet(row + LATE, 0),
        trips == 0 ? null : (Long) (sum / trips),
        trips == 0 ? null : (Long) max);
  }

  private static int row(NodeId from, NodeId to) {
    return (from.number() * ENDPOINTS + to.number()) * ROW;
  }
}
