package io.lifeboat.console.application.state.clients;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.AttemptFigures;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.training.drill.DrillRun;
import java.util.List;
import java.util.Map;

/** Facts for the clients' account. */
public final class ClientSamples {
  public static final RequestCounts SERVED = new RequestCounts(100, 100, 0, 0, 0, 0, 0);

  /** Has each outcome. A quarter is answered. */
  public static final RequestCounts TROUBLED = new RequestCounts(100, 20, 5, 10, 5, 20, 40);

  private ClientSamples() {}

  /** The report of a second with these critical requests. Answers take 9 ms. */
  public static Fact.GatewayFigures second(long dueMicros, RequestCounts counts) {
    return second(dueMicros, counts, 9);
  }

  static Fact.GatewayFigures second(long dueMicros, RequestCounts counts, long latencyMs) {
    return second(dueMicros, counts, latencyMs, 0);
  }

  /** The same with this latency, and this many retries of impatient clients. */
  public static Fact.GatewayFigures second(
      long dueMicros, RequestCounts counts, long latencyMs, long retries) {
    DueRequests due =
        new DueRequests(
            DueRequests.slotMsOf(dueMicros),
            RequestPriority.CRITICAL,
            counts,
            counts.answered() == 0
                ? Latencies.NONE
                : new Latencies(Map.of(latencyMs, counts.answered())),
            null,
            null);
    return new Fact.GatewayFigures(
        1_000,
        List.of(),
        List.of(),
        Degradations.breaker(BreakerState.CLOSED),
        0,
        0,
        0,
        0,
        List.of(due),
        retries == 0 ? null : new AttemptFigures(retries, 0, 0),
        null);
  }

  /** Lets so many seconds pass, each with these requests. */
  public static DrillRun load(DrillRun run, int seconds, RequestCounts counts) {
    for (int i = 0; i < seconds; i++) {
      long due = run.records().getLast().atMicros() + 500_000;
      run.pause(999).tell(second(due, counts));
    }
    return run;
  }
}
