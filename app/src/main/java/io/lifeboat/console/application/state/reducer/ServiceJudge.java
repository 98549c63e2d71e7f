package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.headline.WriteRefusal;

/** Decides whether a service that is not down is up or degraded. */
public final class ServiceJudge {
  private ServiceJudge() {}

  static ServiceState judge(ConsoleState state) {
    ServiceState service = state.service();
    return switch (service.status()) {
      case UNKNOWN, DOWN -> service;
      case UP, DEGRADED ->
          service.with(
              service.hasBareQuorum() || isImpaired(state)
                  ? ServiceStatus.DEGRADED
                  : ServiceStatus.UP);
    };
  }

  /** Whether clients get less than the full service, on purpose or not. */
  public static boolean isImpaired(ConsoleState state) {
    BreakerView breaker = state.degradation().gateway().breaker();
    return state.isDegraded()
        || (breaker != null && breaker.state() == BreakerState.OPEN)
        || WriteRefusal.of(state).isPresent()
        || RequestAlarms.areFailing(state);
  }
}
