package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.RequestClass;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The requests per second of one class in the last second.
 *
 * @param served answered in full or by a replica
 */
public record RequestRates(double served, double refused, double all) {
  private static final long WINDOW_MICROS = 1_000_000;

  /** The rates of every class; empty while the gateway reports none. */
  public static Map<RequestClass, RequestRates> of(ConsoleState state) {
    List<Fact.GatewayFigures> recent =
        state.degradation().gateway().recent().stream()
            .filter(each -> state.nowMicros() - each.atMicros() < WINDOW_MICROS)
            .map(DegradationView.GatewaySample::figures)
            .toList();
    double seconds = recent.stream().mapToLong(Fact.GatewayFigures::periodMs).sum() / 1_000.0;
    if (seconds <= 0) {
      return Map.of();
    }
    Map<RequestClass, RequestRates> rates = new HashMap<>();
    RequestClass.values().forEach(each -> rates.put(each, new RequestRates(0, 0, 0)));
    for (Fact.GatewayFigures figures : recent) {
      for (ClassFigures of : figures.classes()) {
        long served = of.full() + of.stale();
        long all = served + of.refused() + of.failed() + of.notKnown();
        rates.merge(
            new RequestClass(of.kind(), of.priority()),
            new RequestRates(served / seconds, of.refused() / seconds, all / seconds),
            RequestRates::plus);
      }
    }
    return rates;
  }

  private RequestRates plus(RequestRates other) {
    return new RequestRates(served + other.served, refused + other.refused, all + other.all);
  }
}
