package io.lifeboat.cluster.account;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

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
    static Figures sum(List<Figures> parts) {
      if (parts.size() == 1) {
        return parts.getFirst();
      }
      RequestCounts counts = RequestCounts.NONE;
      long staleMs = 0;
      for (Figures part : parts) {
        counts = counts.plus(part.counts);
        staleMs = Math.max(staleMs, part.staleMs);
      }
      return new Figures(
          counts, Latencies.sum(Lists.transform(parts, Figures::latencies)), staleMs);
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
    return Latencies.sum(priorities.values().stream().map(Figures::latencies).toList());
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
    return sum(List.of(this, other));
  }

  public static Requests sum(List<Requests> parts) {
    return new Requests(sumBy(parts, Requests::priorities), sumBy(parts, Requests::shop));
  }

  private static <K extends Enum<K>> Map<K, Figures> sumBy(
      List<Requests> parts, Function<Requests, Map<K, Figures>> grouping) {
    Map<K, List<Figures>> groups = new TreeMap<>();
    for (Requests part : parts) {
      grouping
          .apply(part)
          .forEach((key, each) -> groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(each));
    }
    return Maps.transformValues(groups, Figures::sum);
  }
}
