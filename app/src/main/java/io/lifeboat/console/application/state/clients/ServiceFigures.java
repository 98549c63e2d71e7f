package io.lifeboat.console.application.state.clients;

import io.lifeboat.console.application.state.ClientRates;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RecentService;
import io.lifeboat.console.application.state.ServiceStatus;
import java.util.OptionalLong;

/**
 * The figures of the tab Last minute. NaN stands for one that is not known.
 *
 * @param servedPercent of the last seconds
 * @param p99Ms of the answers that came in the last seconds
 * @param notServed of the whole run
 */
public record ServiceFigures(double servedPercent, double p99Ms, long notServed) {

  public static ServiceFigures of(ConsoleState state) {
    ClientRates client = state.client();
    RecentService now = RecentService.of(state);
    OptionalLong p99 = now.p99Ms();
    return new ServiceFigures(
        state.run().isStarting() ? Double.NaN : servedPercent(now, state),
        p99.isPresent() ? (double) p99.getAsLong() : client.p99Ms(),
        client.account().total().counts().notServed());
  }

  /** In an outage, answers that come late belong to requests from before it. */
  private static double servedPercent(RecentService now, ConsoleState state) {
    if (state.service().status() != ServiceStatus.DOWN) {
      return now.servedPercent();
    }
    // In its first second, so do all outcomes, unless only replicas answer.
    boolean isTooEarly = now.missed() == 0 && now.counts().fromReplica() < now.counts().answered();
    return isTooEarly ? Double.NaN : now.answeredPercent();
  }
}
