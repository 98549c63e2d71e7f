package io.lifeboat.cluster.account;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.AttemptFigures;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.DueRequests;
import java.util.List;

/** Facts for the clients' account. */
public final class AccountSamples {
  static final BreakerView BREAKER =
      new BreakerView(BreakerState.CLOSED, 0, null, null, 10_000, 20, null);

  private AccountSamples() {}

  /** The account after one fact for each report. */
  public static ServiceAccount accountOf(List<DueRequests> reports) {
    ServiceAccount account = ServiceAccount.EMPTY;
    for (DueRequests report : reports) {
      account =
          account.next(
              new Fact.GatewayFigures(
                  250, List.of(), List.of(), BREAKER, 0, 0, 0, 0, List.of(report), null, null),
              0);
    }
    return account;
  }

  /** The report of a second with these requests, and this many retries of impatient clients. */
  public static Fact.GatewayFigures second(List<DueRequests> reports, long retries) {
    AttemptFigures attempts = new AttemptFigures(retries, 0, 0);
    return new Fact.GatewayFigures(
        1_000, List.of(), List.of(), BREAKER, 0, 0, 0, 0, reports, attempts, null);
  }
}
