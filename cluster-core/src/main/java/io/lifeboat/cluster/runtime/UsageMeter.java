package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.degradation.gateway.QuotaLimit;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import org.jspecify.annotations.Nullable;

/** Reads the size of the store from the leader's replica. Callable from any thread. */
final class UsageMeter {
  private final ClusterContext context;
  private long measuredIndex;

  UsageMeter(ClusterContext context) {
    this.context = context;
  }

  /** Null without a leader, and while it replays its log, because its size is then an old one. */
  synchronized QuotaLimit.@Nullable Usage measure() {
    NodeProcess leader = context.leader().map(NodeHandle::process).orElse(null);
    if (leader == null || !context.hasReadyLeader()) {
      return null;
    }
    NodeReport report = leader.lastReport();
    long index = leader.probe().lastIndex();
    boolean hasAppliedAll =
        report.commitIndex() > 0 && report.appliedIndex() >= report.commitIndex();
    if (index < measuredIndex && !hasAppliedAll) {
      return null;
    }
    measuredIndex = index;
    return new QuotaLimit.Usage(index, leader.probe().storedBytes());
  }
}
