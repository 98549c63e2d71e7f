package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;

/** Adds up client operations from the counts of each period. */
public final class OperationCounter {
  private Totals totals = new Totals(0, 0, 0, 0, 0, 0);

  public void accept(FactRecord record) {
    if (record.fact() instanceof Fact.ClientOperations period) {
      totals =
          new Totals(
              totals.acknowledgedReads + period.acknowledgedReads(),
              totals.acknowledgedWrites + period.acknowledgedWrites(),
              totals.refused + period.refused(),
              totals.failed + period.failed(),
              totals.notKnown + period.notKnown(),
              totals.onlyRefusedMs + (hasOnlyRefusals(period) ? period.periodMs() : 0));
    }
  }

  private static boolean hasOnlyRefusals(Fact.ClientOperations period) {
    return period.refused() > 0 && period.acknowledgedReads() + period.acknowledgedWrites() == 0;
  }

  public Totals totals() {
    return totals;
  }

  /**
   * Operations since the run started.
   *
   * @param refused refused by the gateway with a reason, certainly without effect
   * @param failed failed for another reason, certainly without effect
   * @param notKnown not answered in time
   * @param onlyRefusedMs total length of the periods in which requests were refused and none was
   *     served
   */
  public record Totals(
      long acknowledgedReads,
      long acknowledgedWrites,
      long refused,
      long failed,
      long notKnown,
      long onlyRefusedMs) {

    public long acknowledged() {
      return acknowledgedReads + acknowledgedWrites;
    }
  }
}
