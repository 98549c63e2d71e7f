package io.lifeboat.console.application.state.clients;

import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of the clients' account, in bars of whole seconds.
 *
 * @param bars oldest first; a time without requests has none
 */
public record ServiceHistory(
    long fromMicros, long toMicros, List<Bar> bars, List<Stall> stalls, List<ServiceMark> marks) {
  private static final long SECOND = 1_000_000;
  private static final long SHORTEST_MICROS = 60 * SECOND;
  private static final int MAX_BARS = 300;

  /** The requests that were due in this time. */
  public record Bar(long fromMicros, long toMicros, RequestCounts counts) {
    public long requests() {
      return counts.ended() + counts.open();
    }

    public double perSecond() {
      return (double) requests() * SECOND / (toMicros - fromMicros);
    }
  }

  /** A time in which no request was answered. Those that waited may all have been served later. */
  public record Stall(long fromMicros, long toMicros) {}

  public ServiceHistory {
    bars = List.copyOf(bars);
    stalls = List.copyOf(stalls);
    marks = List.copyOf(marks);
  }

  /** The time up to the last second that was reported in full. It grows with the run. */
  public static ServiceHistory recent(ConsoleState state, long longestMicros) {
    long to = Math.floorDiv(state.nowMicros() - ServiceAccount.SLOT_MICROS, SECOND) * SECOND;
    long from = to - Math.clamp(to, SHORTEST_MICROS, longestMicros);
    return new ServiceHistory(
        from,
        to,
        bars(state.client().account(), from, to),
        stalls(state, from, to),
        ServiceMark.between(state, from, state.nowMicros()));
  }

  public static ServiceHistory between(ConsoleState state, long from, long to) {
    return new ServiceHistory(
        from,
        to,
        bars(state.client().account(), from, to),
        stalls(state, from, to),
        ServiceMark.between(state, from, to));
  }

  private static List<Stall> stalls(ConsoleState state, long from, long to) {
    return state.timeline().clients().within(from, to).stream()
        .filter(each -> each.value() == ClientAvailability.UNAVAILABLE)
        .map(each -> new Stall(Math.max(from, each.fromMicros()), Math.min(to, each.endMicros(to))))
        .filter(each -> each.toMicros > each.fromMicros)
        .toList();
  }

  private static List<Bar> bars(ServiceAccount account, long from, long to) {
    long step = Math.ceilDiv(to - from, MAX_BARS * SECOND) * SECOND;
    List<Bar> bars = new ArrayList<>();
    long start = from;
    while (start < to) {
      // The last bar takes the rest, because a sliver with one batch would look like a peak.
      long end = start + 2 * step > to ? to : start + step;
      RequestCounts counts = RequestCounts.NONE;
      for (ServiceAccount.Slot slot : account.slotsBetween(start, end)) {
        counts = counts.plus(slot.requests().counts());
      }
      if (!counts.equals(RequestCounts.NONE)) {
        bars.add(new Bar(start, end, counts));
      }
      start = end;
    }
    return bars;
  }

  public RequestCounts total() {
    return bars.stream().map(Bar::counts).reduce(RequestCounts.NONE, RequestCounts::plus);
  }
}
