package io.lifeboat.cluster.account;

import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.EnumMap;
import java.util.Map;

/** The outcomes and latencies of some requests, by priority. */
public record Requests(Map<RequestPriority, Figures> priorities) {
  public static final Requests NONE = new Requests(Map.of());

  /**
   * An answer that takes longer is late. The service counts as down after the same time without
   * answers, so no stall passes without a request that is late or not served.
   */
  public static final long LATE_MS = 250;

  /** Those of one priority. Older recordings have no latencies. */
  public record Figures(RequestCounts counts, Latencies latencies) {
    Figures plus(Figures other) {
      return new Figures(counts.plus(other.counts), latencies.plus(other.latencies));
    }
  }

  public Requests {
    priorities = Map.copyOf(priorities);
  }

  static Requests of(DueRequests report) {
    return new Requests(
        Map.of(report.priority(), new Figures(report.counts(), report.latencies())));
  }

  public Requests only(RequestPriority priority) {
    Figures figures = priorities.get(priority);
    return figures == null ? NONE : new Requests(Map.of(priority, figures));
  }

  public RequestCounts counts() {
    RequestCounts sum = RequestCounts.NONE;
    for (Figures each : priorities.values()) {
      sum = sum.plus(each.counts);
    }
    return sum;
  }

  public Latencies latencies() {
    return priorities.values().stream()
        .map(Figures::latencies)
        .reduce(Latencies.NONE, Latencies::plus);
  }

  /** The answers that took longer than {@link #LATE_MS}; 0 without latencies. */
  public long late() {
    long late = 0;
    for (Figures each : priorities.values()) {
      for (Map.Entry<Long, Long> bucket : each.latencies.ms().entrySet()) {
        late += bucket.getKey() > LATE_MS ? bucket.getValue() : 0;
      }
    }
    return late;
  }

  public Requests plus(Requests other) {
    if (priorities.isEmpty() || other.priorities.isEmpty()) {
      return priorities.isEmpty() ? other : this;
    }
    Map<RequestPriority, Figures> sum = new EnumMap<>(priorities);
    other.priorities.forEach((priority, figures) -> sum.merge(priority, figures, Figures::plus));
    return new Requests(sum);
  }
}
