package io.lifeboat.console.application.state.clients;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.console.application.state.ClientView;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationView.GatewaySample;
import io.lifeboat.console.application.state.RecentService;
import java.util.OptionalLong;

/**
 * The figures of the tab Clients. NaN stands for one that is not known.
 *
 * @param servedPercent of the last seconds
 * @param p99Ms of the answers that came in the last seconds
 * @param notServed of the whole run
 */
public record ServiceFigures(double servedPercent, double p99Ms, long notServed) {
  private static final long WINDOW_MICROS = 3_000_000;

  public static ServiceFigures of(ConsoleState state) {
    ClientView client = state.client();
    if (client.account().slots().isEmpty()) {
      // Some early recordings have no account.
      return new ServiceFigures(
          Double.NaN,
          client.p99Ms(),
          client.totalRefused() + client.totalFailed() + client.totalNotKnown());
    }
    Requests ended = endedRecently(state);
    OptionalLong p99 = ended.latencies().percentileMs(99);
    RecentService now = RecentService.of(state);
    // Behind a long queue, all recent requests are overdue although older ones are answered.
    boolean isBehind = p99.orElse(0) > 1_000 && now.overdue() > 0;
    double percent = isBehind ? ended.counts().answeredPercent() : now.servedPercent();
    return new ServiceFigures(
        state.run().isStarting() ? Double.NaN : percent,
        p99.isPresent() ? (double) p99.getAsLong() : client.p99Ms(),
        client.account().total().counts().notServed());
  }

  /** What entered the account in the last seconds, whenever it was due. */
  private static Requests endedRecently(ConsoleState state) {
    ServiceAccount news = ServiceAccount.EMPTY;
    for (GatewaySample each :
        state.degradation().gateway().since(state.nowMicros() - WINDOW_MICROS)) {
      news = news.next(each.figures(), each.atMicros());
    }
    return news.total();
  }
}
