package io.lifeboat.console.application.state.clients;

import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A part of the clients' account, in bars of whole seconds.
 *
 * @param bars oldest first; a time without requests has none
 * @param marks the most important first
 * @param hasLatencies false for older recordings and reports, which do not say what came late
 */
public record ServiceHistory(
    long fromMicros,
    long toMicros,
    List<ServiceBar> bars,
    List<Stall> stalls,
    List<ServiceMark> marks,
    boolean hasLatencies) {
  private static final long SECOND = 1_000_000;
  private static final long SHORTEST_MICROS = 60 * SECOND;
  private static final int MAX_BARS = 300;
  private static final double MIN_SCALE = 10;

  /** Finer than those of other axes, because the chart is low and needs its whole height. */
  private static final double[] SCALE_STEPS = {1, 1.5, 2, 3, 4, 6, 8};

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
    return between(state, from, to).withMarks(ServiceMark.between(state, from, state.nowMicros()));
  }

  public static ServiceHistory between(ConsoleState state, long from, long to) {
    ServiceAccount account = state.client().account();
    return new ServiceHistory(
        from,
        to,
        bars(account, from, to),
        stalls(state, from, to),
        ServiceMark.between(state, from, to),
        account.knowsDueTimes());
  }

  /** The history of a report, whose periods are joined into bars. Its clock starts at 0. */
  public static ServiceHistory ofPeriods(
      long toMicros, List<ServiceBar> periods, List<ServiceMark> marks, boolean hasLatencies) {
    long step = barMicros(toMicros);
    Map<Long, ServiceBar> bars = new TreeMap<>();
    for (ServiceBar each : periods) {
      bars.merge((each.fromMicros() + each.toMicros()) / 2 / step, each, ServiceBar::plus);
    }
    return new ServiceHistory(
        0, toMicros, List.copyOf(bars.values()), List.of(), marks, hasLatencies);
  }

  public ServiceHistory withMarks(List<ServiceMark> next) {
    return new ServiceHistory(fromMicros, toMicros, bars, stalls, next, hasLatencies);
  }

  private static List<Stall> stalls(ConsoleState state, long from, long to) {
    return state.timeline().stalls().within(from, to).stream()
        .map(each -> new Stall(Math.max(from, each.fromMicros()), Math.min(to, each.endMicros(to))))
        .filter(each -> each.toMicros > each.fromMicros)
        .toList();
  }

  private static long barMicros(long spanMicros) {
    return Math.max(1, Math.ceilDiv(spanMicros, MAX_BARS * SECOND)) * SECOND;
  }

  private static List<ServiceBar> bars(ServiceAccount account, long from, long to) {
    long step = barMicros(to - from);
    List<ServiceBar> bars = new ArrayList<>();
    long start = from;
    while (start < to) {
      // The last bar takes the rest, because a sliver with one batch would look like a peak.
      long end = start + 2 * step > to ? to : start + step;
      RequestCounts counts = RequestCounts.NONE;
      long late = 0;
      for (ServiceAccount.Slot slot : account.slotsBetween(start, end)) {
        counts = counts.plus(slot.requests().counts());
        late += slot.requests().late();
      }
      long retries = account.retriesBetween(start, end);
      if (retries > 0 || !counts.equals(RequestCounts.NONE)) {
        bars.add(new ServiceBar(start, end, counts, late, retries));
      }
      start = end;
    }
    return bars;
  }

  /** All bars in one. */
  public ServiceBar total() {
    return bars.stream()
        .reduce(new ServiceBar(fromMicros, toMicros, RequestCounts.NONE, 0, 0), ServiceBar::plus);
  }

  /** The highest load of a bar, per second. */
  public double peak() {
    return bars.stream().mapToDouble(ServiceBar::load).max().orElse(0);
  }

  /** The end of the axis: a round rate a little above the peak, so that it rarely changes. */
  public double scale() {
    double wanted = Math.max(MIN_SCALE, 1.05 * peak());
    double decade = Math.pow(10, Math.floor(Math.log10(wanted)));
    for (double step : SCALE_STEPS) {
      if (wanted <= step * decade) {
        return step * decade;
      }
    }
    return 10 * decade;
  }
}
