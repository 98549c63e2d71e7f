package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.text.English.count;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.RequestCounts;
import java.math.BigDecimal;

/** At least this percentage of the requests that were due was served, in full or by a replica. */
record ServedAtLeast(double percent, RequestSelection selection) implements Check {
  static final String NAME = "served-at-least";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public CheckResult evaluate(RunEvidence run) {
    return selection.judge(NAME, run, requests -> judge(requests.counts()));
  }

  private CheckResult judge(RequestCounts counts) {
    String evidence =
        "Of the %s, %s %% were served (%s of %s); the minimum is %s %%."
                .formatted(
                    selection.describe(),
                    plain(Math.floor(10_000.0 * counts.answered() / counts.due()) / 100),
                    counts.answered(),
                    counts.due(),
                    plain(percent))
            + (counts.open() == 0
                ? ""
                : " "
                    + count(counts.open(), "request was", "requests were")
                    + " still waiting at the end.");
    if (100.0 * counts.answered() / counts.due() >= percent) {
      return new CheckResult(NAME, Verdict.HOLDS, evidence);
    }
    boolean mayHold = 100.0 * (counts.answered() + counts.open()) / counts.due() >= percent;
    return new CheckResult(NAME, mayHold ? Verdict.NOT_KNOWN : Verdict.BROKEN, evidence);
  }

  static String plain(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }
}
