package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import org.jspecify.annotations.Nullable;

/**
 * How full the store is.
 *
 * @param store that of an embedded engine; null until it is reported, and in older recordings
 * @param isNearlyFull whether it has reached 80 % of its quota, and not fallen below 75 % since
 * @param isFull whether it refuses the largest write
 * @param databases those of an external engine's members, which each have a quota
 * @param compactions the last one of each of these databases
 */
public record QuotaState(
    @Nullable StoreUse store,
    boolean isNearlyFull,
    boolean isFull,
    NodeMap<StoreUse> databases,
    NodeMap<Compaction> compactions) {
  private static final double NEARLY_FULL = 0.8;
  private static final double ROOMY_AGAIN = 0.75;

  public static final QuotaState NONE =
      new QuotaState(null, false, false, NodeMap.empty(), NodeMap.empty());

  /** A history that is compacted up to this revision, and when that was first seen. */
  public record Compaction(long revision, long seenMicros) {}

  public QuotaState with(Fact.QuotaUsed f) {
    StoreUse use = new StoreUse(f.bytes(), f.quotaBytes());
    return new QuotaState(
        use,
        use.share() >= (isNearlyFull ? ROOMY_AGAIN : NEARLY_FULL),
        f.refusesLargestWrite(),
        databases,
        compactions);
  }

  public QuotaState with(Fact.StoreMeasured f, long atMicros) {
    Compaction last = compactions.get(f.node());
    boolean isKnown = last != null && last.revision() == f.compacted();
    boolean hasQuota = f.quotaBytes() != Long.MAX_VALUE;
    return hasQuota
        ? new QuotaState(
            store,
            isNearlyFull,
            isFull,
            databases.with(f.node(), new StoreUse(f.bytes(), f.quotaBytes())),
            isKnown
                ? compactions
                : compactions.with(f.node(), new Compaction(f.compacted(), atMicros)))
        : withoutDatabaseOf(f.node());
  }

  public QuotaState withoutDatabaseOf(NodeId node) {
    return new QuotaState(
        store, isNearlyFull, isFull, databases.without(node), compactions.without(node));
  }
}
