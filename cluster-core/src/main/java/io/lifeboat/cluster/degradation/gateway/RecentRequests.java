package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.engine.OperationResult;
import java.util.ArrayDeque;
import java.util.Deque;
import org.HdrHistogram.Histogram;

/**
 * How the requests of the last seconds ended, in slices of a second, for policies. Refused requests
 * say nothing about the cluster's health and are left out. Not thread-safe.
 */
final class RecentRequests {
  private static final long SLICE_MICROS = 1_000_000;
  private static final int SLICES = 5;
  private static final long HIGHEST_MICROS = 120_000_000L;

  private final Deque<Slice> slices = new ArrayDeque<>();

  private static final class Slice {
    final long number;
    final Histogram answered = new Histogram(1, HIGHEST_MICROS, 2);
    long inVain;

    Slice(long number) {
      this.number = number;
    }
  }

  void recordResult(OperationResult result, long micros, long nowMicros) {
    Slice slice = slice(nowMicros);
    switch (result) {
      case OperationResult.Ok _, OperationResult.Stale _ ->
          slice.answered.recordValue(Math.clamp(micros, 1, HIGHEST_MICROS));
      case OperationResult.NotKnown _ -> slice.inVain++;
      case OperationResult.Fail fail -> slice.inVain += Gateway.isRefusal(fail) ? 0 : 1;
    }
  }

  void clear() {
    slices.clear();
  }

  private Slice slice(long nowMicros) {
    long number = nowMicros / SLICE_MICROS;
    Slice last = slices.peekLast();
    if (last == null || last.number < number) {
      last = new Slice(number);
      slices.addLast(last);
    }
    dropOldSlices(number);
    return last;
  }

  private void dropOldSlices(long number) {
    Slice first = slices.peekFirst();
    while (first != null && first.number <= number - SLICES) {
      slices.removeFirst();
      first = slices.peekFirst();
    }
  }

  Gateway.RecentResults figures(long nowMicros) {
    dropOldSlices(nowMicros / SLICE_MICROS);
    Histogram all = new Histogram(1, HIGHEST_MICROS, 2);
    long inVain = 0;
    for (Slice slice : slices) {
      all.add(slice.answered);
      inVain += slice.inVain;
    }
    long samples = all.getTotalCount() + inVain;
    return new Gateway.RecentResults(
        all.getTotalCount() == 0 ? 0 : all.getValueAtPercentile(99) / 1_000.0,
        samples == 0 ? 0 : (double) inVain / samples,
        samples);
  }
}
