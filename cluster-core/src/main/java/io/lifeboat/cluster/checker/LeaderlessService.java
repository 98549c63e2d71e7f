package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.ClassFigures;

/**
 * Counts how requests ended while no leader was known. A reporting period of the gateway counts
 * only if there was no leader throughout.
 */
public final class LeaderlessService {
  private boolean leaderless;
  private boolean wasLeaderless;
  private Share reads = new Share(0, 0, 0);
  private Share writes = new Share(0, 0, 0);

  /**
   * How requests ended.
   *
   * @param refused refused at once, with a reason
   */
  public record Share(long answered, long refused, long inVain) {
    Share plus(ClassFigures figures) {
      return new Share(
          answered + figures.full() + figures.stale(),
          refused + figures.refused(),
          inVain + figures.failed() + figures.notKnown());
    }

    public long total() {
      return answered + refused + inVain;
    }
  }

  public void accept(FactRecord record) {
    switch (record.fact()) {
      case Fact.HealthMeasured measured -> leaderless = !measured.health().leaderKnown();
      case Fact.GatewayFigures figures -> {
        if (leaderless && wasLeaderless && figures.hasLimits()) {
          figures.classes().forEach(this::add);
        }
        wasLeaderless = leaderless;
      }
      default -> {
        // Other facts do not concern requests.
      }
    }
  }

  private void add(ClassFigures figures) {
    switch (figures.kind()) {
      case WRITE -> writes = writes.plus(figures);
      case LINEARIZABLE_READ, LOCAL_READ, SCAN -> reads = reads.plus(figures);
      case ADMIN -> {
        // Clients do not use this priority.
      }
    }
  }

  /** The counts of writes, or of all kinds of reads. */
  public Share of(boolean ofWrites) {
    return ofWrites ? writes : reads;
  }
}
