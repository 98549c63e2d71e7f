package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.text.English.count;

import io.lifeboat.cluster.account.Requests;
import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestCounts;
import java.util.Map;

/**
 * This percentile of the latency does not exceed a limit. A request that failed, timed out or was
 * not sent counts as too slow, because an outage would otherwise improve the result. A refused one
 * is left out.
 */
record LatencyAtMost(long ms, double percentile, RequestSelection selection) implements Check {
  static final String NAME = "latency-at-most";
  private static final long NEVER = Long.MAX_VALUE;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public CheckResult evaluate(RunEvidence run) {
    return selection.judge(NAME, run, this::judge);
  }

  private CheckResult judge(Requests requests) {
    RequestCounts counts = requests.counts();
    long judged = counts.due() - counts.refused();
    if (judged == 0) {
      return new CheckResult(
          NAME, Verdict.NOT_KNOWN, "All " + selection.describe() + " were refused.");
    }
    long unanswered = counts.notServed() - counts.refused();
    Latencies ended = requests.latencies().plus(new Latencies(Map.of(NEVER, unanswered)));
    long worstMs = percentileWith(ended, counts.open(), NEVER);
    long bestMs = percentileWith(ended, counts.open(), 0);
    String share = ServedAtLeast.plain(percentile);
    String evidence =
        worstMs == NEVER
            ? "Of the %s, %s of %s got no answer; %s %% need one within %s ms."
                .formatted(selection.describe(), unanswered + counts.open(), judged, share, ms)
            : "Of the %s, %s %% were answered within %s ms; the limit is %s ms."
                .formatted(selection.describe(), share, worstMs, ms);
    if (counts.refused() > 0) {
      evidence += " This leaves out " + count(counts.refused(), "refused request") + ".";
    }
    if (worstMs <= ms) {
      return new CheckResult(NAME, Verdict.HOLDS, evidence);
    }
    boolean mayHold = bestMs <= Latencies.bucketMs(ms * 1_000);
    return new CheckResult(NAME, mayHold ? Verdict.NOT_KNOWN : Verdict.BROKEN, evidence);
  }

  private long percentileWith(Latencies ended, long open, long assumedMs) {
    return ended
        .plus(new Latencies(Map.of(assumedMs, open)))
        .percentileMs(percentile)
        .orElse(NEVER);
  }
}
