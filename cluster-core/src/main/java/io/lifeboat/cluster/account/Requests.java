package io.lifeboat.cluster.account;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * The outcomes and latencies of some requests, by priority.
 *
 * @param shop those of them that belong to a shop's load
 */
public record Requests(Map<RequestPriority, Figures> priorities, Map<ShopRequest, Figures> shop) {
  public static final Requests NONE = new Requests(Map.of(), Map.of());

  /**
   * An answer that takes longer is late. The service counts as down after the same time without
   * answers, so no stall passes without a request that is late or not served.
   */
  public static final long LATE_MS = 250;

  /**
   * Those of one priority, or of one request of the shop. Older recordings have no latencies.
   *
   * @param staleMs how old the data of the replicas' answers may have been
   */
  public record Figures(RequestCounts counts, Latencies latencies, long staleMs) {
    Figures plus(Figures other) {
      return new Figures(
          counts.plus(other.counts),
          latencies.plus(other.latencies),
          Math.max(staleMs, other.staleMs));
    }
  }

  public Requests {
    priorities = ImmutableMap.copyOf(priorities);
    shop = ImmutableMap.copyOf(shop);
  }

  static Requests of(DueRequests report) {
    Figures figures =
        new Figures(
            report.counts(), report.latencies(), Objects.requireNonNullElse(report.staleMs(), 0L));
    return new Requests(
        Map.of(report.priority(), figures),
        ShopRequest.of(report.kind(), report.priority())
            .map(request -> Map.of(request, figures))
            .orElse(Map.of()));
  }

  public Requests only(RequestPriority priority) {
    Figures figures = priorities.get(priority);
    return figures == null ? NONE : new Requests(Map.of(priority, figures), Map.of());
  }

  public Requests only(ShopRequest request) {
    Figures figures = shop.get(request);
    return figures == null
        ? NONE
        : new Requests(
            Map.of(request.requestClass().priority(), figures), Map.of(request, figures));
  }

  /** How old the data of the replicas' answers may have been; 0 without any. */
  public long staleMs() {
    return priorities.values().stream().mapToLong(Figures::staleMs).max().orElse(0);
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
    return new Requests(sum(priorities, other.priorities), sum(shop, other.shop));
  }

  private static <K extends Enum<K>> Map<K, Figures> sum(
      Map<K, Figures> one, Map<K, Figures> other) {
    if (one.isEmpty() || other.isEmpty()) {
      return one.isEmpty() ? other : one;
    }
    Map<K, Figures> sum = new EnumMap<>(one);
    other.forEach((key, figures) -> sum.merge(key, figures, Figures::plus));
    return sum;
  }
}
