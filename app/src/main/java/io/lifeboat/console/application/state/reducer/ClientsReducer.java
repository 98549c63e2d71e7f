package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.console.application.state.AdmissionTrends;
import io.lifeboat.console.application.state.ClientView;
import io.lifeboat.console.application.state.TrendView;
import io.lifeboat.console.application.state.trend.TrendBuffer;

/** Updates the client statistics and the trends. */
final class ClientsReducer {
  private static final double MICROS_PER_MS = 1_000.0;
  private static final double MS_PER_SECOND = 1_000.0;

  private ClientsReducer() {}

  /** The trends' buffers. */
  record Buffers(
      TrendBuffer throughput,
      TrendBuffer p50,
      TrendBuffer p99,
      TrendBuffer commitSpread,
      TrendBuffer suspicion,
      AdmissionBuffers admission) {
    private static final long WINDOW_MICROS = 5L * 60 * 1_000_000;
    private static final int POINTS = 600;

    static final Buffers BLANK =
        new Buffers(
            TrendBuffer.of(TrendBuffer.Merge.MEAN, WINDOW_MICROS, POINTS),
            TrendBuffer.of(TrendBuffer.Merge.MEAN, WINDOW_MICROS, POINTS),
            TrendBuffer.of(TrendBuffer.Merge.MAX, WINDOW_MICROS, POINTS),
            TrendBuffer.of(TrendBuffer.Merge.LAST, WINDOW_MICROS, POINTS),
            TrendBuffer.of(TrendBuffer.Merge.MAX, WINDOW_MICROS, POINTS),
            AdmissionBuffers.of(WINDOW_MICROS, POINTS));

    Buffers plusOperations(ClientView client, long at) {
      return new Buffers(
          throughput.plus(at, client.acknowledgedPerSecond()),
          p50.plus(at, client.p50Ms()),
          p99.plus(at, client.p99Ms()),
          commitSpread,
          suspicion,
          admission);
    }

    Buffers plusGap(long at) {
      return new Buffers(
          throughput.plus(at, Double.NaN),
          p50.plus(at, Double.NaN),
          p99.plus(at, Double.NaN),
          commitSpread.plus(at, Double.NaN),
          suspicion.plus(at, Double.NaN),
          admission.plusGap(at));
    }

    Buffers plusSpread(double entries, long at) {
      return new Buffers(
          throughput, p50, p99, commitSpread.plus(at, entries), suspicion, admission);
    }

    /** Adds the highest suspicion, which is unknown if no node monitors another. */
    Buffers suspicion(Fact.Suspicions f, long at) {
      double highest = f.links().isEmpty() ? Double.NaN : Double.NEGATIVE_INFINITY;
      for (LinkSuspicion link : f.links()) {
        highest = Math.max(highest, link.phi());
      }
      return new Buffers(
          throughput,
          p50,
          p99,
          commitSpread,
          suspicion.plus(at, Math.min(TrendView.MAX_SUSPICION, highest)),
          admission);
    }

    Buffers plusFigures(Fact.GatewayFigures f, long at) {
      return new Buffers(throughput, p50, p99, commitSpread, suspicion, admission.plus(f, at));
    }

    TrendView view(AdmissionTrends admitted) {
      return new TrendView(
          throughput.series(),
          p50.series(),
          p99.series(),
          commitSpread.series(),
          suspicion.series(),
          admitted);
    }
  }

  static ClientView onOperations(ClientView before, Fact.ClientOperations f) {
    double perSecond = f.periodMs() > 0 ? MS_PER_SECOND / f.periodMs() : 0;
    long acknowledged = f.acknowledgedReads() + f.acknowledgedWrites();
    return new ClientView(
        acknowledged * perSecond,
        f.acknowledgedWrites() * perSecond,
        f.refused() * perSecond,
        f.notKnown() * perSecond,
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
