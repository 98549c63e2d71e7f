package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.console.application.state.ClientRates;

/** Updates the client statistics. */
final class ClientsReducer {
  private static final double MICROS_PER_MS = 1_000.0;
  private static final double MS_PER_SECOND = 1_000.0;

  private ClientsReducer() {}

  static ClientRates onOperations(ClientRates before, Fact.ClientOperations f) {
    double perSecond = f.periodMs() > 0 ? MS_PER_SECOND / f.periodMs() : 0;
    long acknowledged = f.acknowledgedReads() + f.acknowledgedWrites();
    return new ClientRates(
        acknowledged * perSecond,
        f.acknowledgedWrites() * perSecond,
        f.refused() * perSecond,
        f.inFlight(),
        acknowledged > 0 ? f.p50Micros() / MICROS_PER_MS : Double.NaN,
        acknowledged > 0 ? f.p99Micros() / MICROS_PER_MS : Double.NaN,
        before.totalAcknowledged() + acknowledged,
        before.totalRefused() + f.refused(),
        before.totalFailed() + f.failed(),
        before.totalNotKnown() + f.notKnown(),
        before.writes(),
        before.account());
  }
}
