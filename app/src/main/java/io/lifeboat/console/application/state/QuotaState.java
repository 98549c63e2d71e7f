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
 * @param databases those of an external engine's members, which each have a quota
 */
public record QuotaState(
    @Nullable StoreUse store, boolean isNearlyFull, NodeMap<StoreUse> databases) {
  private static final double NEARLY_FULL = 0.8;
  private static final double ROOMY_AGAIN = 0.75;

  /** A key and its value, and the overhead of their entry. */
  private static final long LARGEST_WRITE_BYTES = 64 * 1_024 + 128;

  public static final QuotaState NONE = new QuotaState(null, false, NodeMap.empty());

  public QuotaState with(Fact.QuotaUsed f) {
    StoreUse use = new StoreUse(f.bytes(), f.quotaBytes());
    return new QuotaState(
        use, use.share() >= (isNearlyFull ? ROOMY_AGAIN : NEARLY_FULL), databases);
  }

  public QuotaState with(Fact.StoreMeasured f) {
    boolean hasQuota = f.quotaBytes() != Long.MAX_VALUE;
    return hasQuota
        ? new QuotaState(
            store, isNearlyFull, databases.with(f.node(), new StoreUse(f.bytes(), f.quotaBytes())))
        : withoutDatabaseOf(f.node());
  }

  public QuotaState withoutDatabaseOf(NodeId node) {
    return new QuotaState(store, isNearlyFull, databases.without(node));
  }

  /** Whether an embedded engine refuses the largest write. Smaller ones may still fit. */
  public boolean isFull() {
    return store != null && store.quotaBytes() - store.bytes() < LARGEST_WRITE_BYTES;
  }
}
