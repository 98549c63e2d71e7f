package io.lifeboat.cluster.degradation.gateway;

import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.PriorityFigures;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.HdrHistogram.Histogram;

/** Counts how the requests of each class ended since the last report. Not thread-safe. */
final class RequestClassCounters {
  private static final long HIGHEST_MICROS = 120_000_000L;
  private static final int KINDS = 7;
  private static final int FULL = 0;
  private static final int STALE = 1;
  private static final int QUEUED = 2;
  private static final int REFUSED = 3;
  private static final int FAILED = 4;
  private static final int NOT_KNOWN = 5;
  private static final int ARRIVED = 6;

  private final long[][] counts = new long[RequestClass.values().size()][KINDS];
  private final Map<RequestPriority, Histogram> latencies = new EnumMap<>(RequestPriority.class);
  private final Map<RequestPriority, Histogram> earlier = new EnumMap<>(RequestPriority.class);

  RequestClassCounters() {
    for (RequestPriority each : RequestPriority.values()) {
      latencies.put(each, new Histogram(1, HIGHEST_MICROS, 2));
      earlier.put(each, new Histogram(1, HIGHEST_MICROS, 2));
    }
  }

  void recordArrival(RequestClass request) {
    count(request, ARRIVED);
  }

  void recordQueued(RequestClass request) {
    count(request, QUEUED);
  }

  void recordResult(RequestClass request, OperationResult result, long micros) {
    switch (result) {
      case OperationResult.Ok _ -> recordResponse(request, FULL, micros);
      case OperationResult.Stale _ -> recordResponse(request, STALE, micros);
      case OperationResult.Fail fail -> count(request, Gateway.isRefusal(fail) ? REFUSED : FAILED);
      case OperationResult.NotKnown _ -> count(request, NOT_KNOWN);
    }
  }

  private void recordResponse(RequestClass request, int how, long micros) {
    count(request, how);
    latency(request.priority()).recordValue(Math.clamp(micros, 1, HIGHEST_MICROS));
  }

  private void count(RequestClass request, int what) {
    counts[
        request.kind().ordinal() * RequestPriority.values().length + request.priority().ordinal()][
        what]++;
  }

  private Histogram latency(RequestPriority priority) {
    return Objects.requireNonNull(latencies.get(priority));
  }

  /** The classes with requests since the last call. */
  List<ClassFigures> drain() {
    List<ClassFigures> figures = new ArrayList<>();
    for (RequestClass request : RequestClass.values()) {
      long[] of =
          counts[
              request.kind().ordinal() * RequestPriority.values().length
                  + request.priority().ordinal()];
      long all = 0;
      for (long each : of) {
        all += each;
      }
      if (all > 0) {
        figures.add(
            new ClassFigures(
                request.kind(),
                request.priority(),
                of[FULL],
                of[STALE],
                of[QUEUED],
                of[REFUSED],
                of[FAILED],
                of[NOT_KNOWN],
                of[ARRIVED]));
      }
      Arrays.fill(of, 0);
    }
    return figures;
  }

  /** The latencies since the last call, by priority. */
  List<PriorityFigures> drainPriorities(ToIntFunction<RequestPriority> waiting) {
    List<PriorityFigures> figures = new ArrayList<>();
    for (RequestPriority priority : RequestPriority.values()) {
      Histogram answered = latency(priority);
      figures.add(figures(priority, waiting, answered));
      Objects.requireNonNull(earlier.get(priority)).add(answered);
      answered.reset();
    }
    return figures;
  }

  /** All latencies, by priority. */
  List<PriorityFigures> cumulativeFigures(ToIntFunction<RequestPriority> waiting) {
    List<PriorityFigures> figures = new ArrayList<>();
    for (RequestPriority priority : RequestPriority.values()) {
      Histogram all = Objects.requireNonNull(earlier.get(priority)).copy();
      all.add(latency(priority));
      figures.add(figures(priority, waiting, all));
    }
    return figures;
  }

  private static PriorityFigures figures(
      RequestPriority priority, ToIntFunction<RequestPriority> waiting, Histogram answered) {
    long count = answered.getTotalCount();
    return new PriorityFigures(
        priority,
        waiting.applyAsInt(priority),
        count,
        count == 0 ? 0 : answered.getValueAtPercentile(99));
  }
}
