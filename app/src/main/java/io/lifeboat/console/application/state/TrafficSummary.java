package io.lifeboat.console.application.state;

import io.lifeboat.cluster.degradation.GatewayRules;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.PriorityFigures;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.DegradationView.GatewaySample;
import io.lifeboat.console.application.state.DegradationView.GatewayView;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What happened to the clients' requests in a time.
 *
 * @param classes the classes that had requests
 * @param criticalP99Ms an upper bound for 99 % of the answers to critical requests; null without
 *     any
 * @param waiting the requests in the queue at the end
 * @param hasLimits whether the gateway had its priority queue and its circuit breaker
 */
public record TrafficSummary(
    Map<RequestClass, RequestRates> classes,
    @Nullable Double criticalP99Ms,
    double retriesPerSecond,
    int waiting,
    boolean hasLimits) {

  private static final long WINDOW_MICROS = 2_000_000;

  public TrafficSummary {
    classes = Map.copyOf(classes);
  }

  public static Optional<TrafficSummary> of(ConsoleState state) {
    return of(state.degradation().gateway(), state.nowMicros());
  }

  /**
   * The last two seconds, or the time since the last flip, so that its effect shows at once. Empty
   * while the gateway reports nothing.
   */
  public static Optional<TrafficSummary> of(GatewayView gateway, long nowMicros) {
    long flipped = gateway.flips().isEmpty() ? 0 : gateway.flips().getLast().atMicros();
    List<GatewaySample> recent = gateway.since(nowMicros - WINDOW_MICROS);
    List<GatewaySample> sinceFlip =
        recent.stream().filter(sample -> sample.fromMicros() >= flipped).toList();
    return recent.isEmpty()
        ? Optional.empty()
        : Optional.of(of(sinceFlip.isEmpty() ? recent : sinceFlip));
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
    return new TrafficSummary(
        classes,
        periods.stream()
            .flatMap(period -> period.priorities().stream())
            .filter(each -> each.priority() == RequestPriority.CRITICAL && each.answered() > 0)
            .map(each -> each.p99Micros() / 1_000.0)
            .max(Comparator.naturalOrder())
            .orElse(null),
        periods.stream().mapToLong(Fact.GatewayFigures::retries).sum() / seconds,
        last.priorities().stream().mapToInt(PriorityFigures::waiting).sum()
            + (last.hasLimits() ? 0 : last.inFlight()),
        last.hasLimits());
  }

  public RequestRates total() {
    return sum(request -> true);
  }

  public RequestRates of(RequestPriority priority) {
    return sum(request -> request.priority() == priority);
  }

  public RequestRates sum(Predicate<RequestClass> which) {
    return classes.entrySet().stream()
        .filter(each -> which.test(each.getKey()))
        .map(Map.Entry::getValue)
        .reduce(RequestRates.NONE, RequestRates::plus);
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
}
