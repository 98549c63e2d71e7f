package io.lifeboat.console.application.state;

import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.fact.Fact;
import org.jspecify.annotations.Nullable;

/**
 * The figures of client requests in the last counting period: rates per second, and latencies in
 * milliseconds, which are NaN when nothing was acknowledged. Totals count from the start of the
 * run.
 *
 * @param writes the ledger of acknowledged writes; null before the first one, and in older
 *     recordings
 */
public record ClientRates(
    double acknowledgedPerSecond,
    double writesPerSecond,
    double refusedPerSecond,
    int inFlight,
    double p50Ms,
    double p99Ms,
    long totalAcknowledged,
    long totalRefused,
    long totalFailed,
    long totalNotKnown,
    Fact.@Nullable WritesCounted writes,
    ServiceAccount account) {
  public static final ClientRates NONE =
      new ClientRates(0, 0, 0, 0, Double.NaN, Double.NaN, 0, 0, 0, 0, null, ServiceAccount.EMPTY);

  public boolean hasUnsentSince(long fromMicros) {
    return account.slotsBetween(fromMicros, Long.MAX_VALUE).stream()
        .anyMatch(slot -> slot.requests().counts().notSent() > 0);
  }

  public ClientRates with(Fact.WritesCounted counted) {
    return with(counted, account);
  }

  public ClientRates with(ServiceAccount next) {
    return with(writes, next);
  }

  private ClientRates with(Fact.@Nullable WritesCounted counted, ServiceAccount next) {
    return new ClientRates(
        acknowledgedPerSecond,
        writesPerSecond,
        refusedPerSecond,
        inFlight,
        p50Ms,
        p99Ms,
        totalAcknowledged,
        totalRefused,
        totalFailed,
        totalNotKnown,
        counted,
        next);
  }
}
