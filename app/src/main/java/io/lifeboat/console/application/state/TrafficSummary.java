package io.lifeboat.console.application.state;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.degradation.GatewayRules;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.AttemptFigures;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.PriorityFigures;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.DegradationState.GatewaySample;
import io.lifeboat.console.application.state.DegradationState.GatewayState;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What happened to the clients' requests in a time.
 *
 * @param classes the requests that were sent, by class
 * @param priorities all requests, as they entered the account
 * @param p99Ms an upper bound for 99 % of the answers, for each priority that got any
 * @param waiting the requests in the queue at the end
 * @param hasLimits whether the gateway had its priority queue and its circuit breaker
 * @param isCapacityLimited whether an overload limited the cluster's capacity at the end
 * @param impatient null while the clients wait for every answer
 */
public record TrafficSummary(
    Map<RequestClass, RequestRates> classes,
    Map<RequestPriority, RequestRates> priorities,
    Map<RequestPriority, Double> p99Ms,
    double retriesPerSecond,
    int waiting,
    boolean hasLimits,
    boolean isCapacityLimited,
    @Nullable RetryRates impatient) {

  private static final long WINDOW_MICROS = 2_000_000;

  public TrafficSummary {
    classes = ImmutableMap.copyOf(classes);
    priorities = ImmutableMap.copyOf(priorities);
    p99Ms = ImmutableMap.copyOf(p99Ms);
  }

  public static Optional<TrafficSummary> of(ConsoleState state) {
    return of(state.degradation().gateway(), state.nowMicros());
  }

  /**
   * The last two seconds, or the time since the last flip, so that its effect shows at once. Empty
   * while the gateway reports nothing.
   */
  public static Optional<TrafficSummary> of(GatewayState gateway, long nowMicros) {
    long flipped = gateway.flips().isEmpty() ? 0 : gateway.flips().getLast().atMicros();
    List<GatewaySample> recent = gateway.since(nowMicros - WINDOW_MICROS);
    List<GatewaySample> sinceFlip =
        recent.stream().filter(sample -> sample.fromMicros() >= flipped).toList();
    return recent.isEmpty()
        ? Optional.empty()
        : Optional.of(of(sinceFlip.isEmpty() ? recent : sinceFlip));
  }

  /** The last two seconds, whatever has changed in them. */
  public static Optional<TrafficSummary> acrossFlips(ConsoleState state) {
    List<GatewaySample> recent =
        state.degradation().gateway().since(state.nowMicros() - WINDOW_MICROS);
    return recent.isEmpty() ? Optional.empty() : Optional.of(of(recent));
  }

  /** Sums up one period or more, oldest first. */
  public static TrafficSummary of(List<GatewaySample> samples) {
    List<Fact.GatewayFigures> periods = samples.stream().map(GatewaySample::figures).toList();
    double seconds =
        Math.max(1, periods.stream().mapToLong(Fact.GatewayFigures::periodMs).sum()) / 1_000.0;
    Map<RequestClass, RequestRates> classes = new HashMap<>();
    for (Fact.GatewayFigures period : periods) {
      for (ClassFigures each : period.classes()) {
        if (each.kind() != RequestKind.ADMIN) {
          classes.merge(
              new RequestClass(each.kind(), each.priority()),
              RequestRates.of(each, seconds),
              RequestRates::plus);
        }
      }
    }
    Fact.GatewayFigures last = periods.getLast();
    Optional<AttemptFigures> attempts =
        periods.stream()
            .flatMap(period -> Stream.ofNullable(period.attempts()))
            .reduce(AttemptFigures::plus);
    Map<RequestPriority, Double> p99Ms = new EnumMap<>(RequestPriority.class);
    for (RequestPriority priority : RequestPriority.values()) {
      findP99Ms(periods, priority).ifPresent(ms -> p99Ms.put(priority, ms));
    }
    return new TrafficSummary(
        classes,
        byPriority(periods, seconds),
        p99Ms,
        periods.stream().mapToLong(Fact.GatewayFigures::retries).sum() / seconds,
        last.priorities().stream().mapToInt(PriorityFigures::waiting).sum()
            + (last.hasLimits()
                ? 0
                : last.inFlight() + attempts.map(AttemptFigures::abandoned).orElse(0)),
        last.hasLimits(),
        last.capacity() != null,
        attempts
            .map(all -> new RetryRates(all.retries() / seconds, all.late() / seconds))
            .orElse(null));
  }

  private static Map<RequestPriority, RequestRates> byPriority(
      List<Fact.GatewayFigures> periods, double seconds) {
    Map<RequestPriority, RequestRates> rates = new EnumMap<>(RequestPriority.class);
    for (Fact.GatewayFigures period : periods) {
      List<DueRequests> due = period.requests();
      if (due != null) {
        due.forEach(each ->
            rates.merge(
                each.priority(), RequestRates.of(each.counts(), seconds), RequestRates::plus));
      } else {
        period.classes().stream()
            .filter(each -> each.kind() != RequestKind.ADMIN)
            .forEach(each ->
                rates.merge(each.priority(), RequestRates.of(each, seconds), RequestRates::plus));
      }
    }
    return rates;
  }

  /** Older recordings have only a percentile for each period, so the highest one counts. */
  private static Optional<Double> findP99Ms(
      List<Fact.GatewayFigures> periods, RequestPriority priority) {
    List<Latencies> parts =
        periods.stream()
            .flatMap(period -> Optional.ofNullable(period.requests()).orElse(List.of()).stream())
            .filter(each -> each.priority() == priority)
            .map(DueRequests::latencies)
            .toList();
    OptionalLong sinceDue = Latencies.sum(parts).percentileMs(99);
    if (sinceDue.isPresent()) {
      return Optional.of((double) sinceDue.getAsLong());
    }
    return periods.stream()
        .flatMap(period -> period.priorities().stream())
        .filter(each -> each.priority() == priority && each.answered() > 0)
        .map(each -> each.p99Micros() / 1_000.0)
        .max(Comparator.naturalOrder());
  }

  public RequestRates total() {
    return priorities.values().stream().reduce(RequestRates.NONE, RequestRates::plus);
  }

  public RequestRates of(RequestPriority priority) {
    return priorities.getOrDefault(priority, RequestRates.NONE);
  }

  public RequestRates sum(Predicate<RequestClass> which) {
    return classes.entrySet().stream()
        .filter(each -> which.test(each.getKey()))
        .map(Map.Entry::getValue)
        .reduce(RequestRates.NONE, RequestRates::plus);
  }

  /** By how much the clients' retries multiply the load; 1 without any. */
  public double retryFactor() {
    double offered = total().offered();
    return impatient == null || offered == 0 ? 1 : 1 + impatient.retries() / offered;
  }

  /** The clients' retries per second. */
  public double clientRetries() {
    return impatient == null ? 0 : impatient.retries();
  }

  /** Whether retries add enough load to show in a factor with one decimal. */
  public boolean hasRetries() {
    return retryFactor() > 1.05;
  }

  /** How full the queue is, from 0 to 1. */
  public double queueShare() {
    return Math.min(1, (double) waiting / GatewayRules.QUEUE_CAPACITY);
  }

  /** Whether the queue is less than half full and nearly all critical requests are answered. */
  public boolean isCoping() {
    RequestRates critical = of(RequestPriority.CRITICAL);
    return queueShare() < 0.5 && critical.served() + critical.stale() >= 0.95 * critical.ended();
  }

  /** Whether the queue is nearly full. Without limits, it may be much longer. */
  public boolean isCongested() {
    return queueShare() > 0.8;
  }

  /** Whether the queue is so long that even critical requests time out. */
  public boolean starvesCriticalRequests() {
    return isCongested() && of(RequestPriority.CRITICAL).timedOut() > 0;
  }
}
