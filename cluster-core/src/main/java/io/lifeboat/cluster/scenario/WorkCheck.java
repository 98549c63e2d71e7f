package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.concurrent.SchedulingDelayMeter;
import io.lifeboat.cluster.text.English;
import java.util.Locale;

/** A limit on what the workers' election has cost. */
record WorkCheck(Figure figure, long limit) implements Check {
  /** What is limited. */
  enum Figure {
    STALE_WRITES,
    /** In milliseconds. */
    WITHOUT_WORKER;

    String checkName() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-') + "-at-most";
    }
  }

  /**
   * The workers of a run.
   *
   * @param writes all that they have sent to the ledger
   */
  record Work(long writes, long staleAccepted, long refused, long idleMs) {}

  @Override
  public String name() {
    return figure.checkName();
  }

  @Override
  public CheckResult evaluate(RunEvidence run) {
    Work work = run.work();
    if (work.writes == 0 && (figure == Figure.STALE_WRITES || work.idleMs == 0)) {
      return new CheckResult(name(), Verdict.NOT_KNOWN, "No worker wrote to the ledger.");
    }
    String seen =
        switch (figure) {
          case STALE_WRITES ->
              "The ledger accepted %s, and refused %s; the limit is %s."
                  .formatted(English.count(work.staleAccepted, "stale write"), work.refused, limit);
          case WITHOUT_WORKER ->
              "No worker was active for %s ms; the limit is %s ms.".formatted(work.idleMs, limit);
        };
    long value = figure == Figure.STALE_WRITES ? work.staleAccepted : work.idleMs;
    if (value > limit) {
      return figure == Figure.WITHOUT_WORKER && value - run.threadsLateMs() <= limit
          ? new CheckResult(
              name(),
              Verdict.NOT_KNOWN,
              seen + " " + SchedulingDelayMeter.describeOverload(run.threadsLateMs()))
          : new CheckResult(name(), Verdict.BROKEN, seen);
    }
    return run.factsMissing() > 0
        ? new CheckResult(
            name(), Verdict.NOT_KNOWN, seen + CheckResult.describeGap(run.factsMissing()))
        : new CheckResult(name(), Verdict.HOLDS, seen);
  }
}
