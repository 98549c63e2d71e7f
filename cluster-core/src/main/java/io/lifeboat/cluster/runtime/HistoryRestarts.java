package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.degradation.control.ReplicatedSettings;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.gateway.Gateway;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.workload.WriteLedger;
import java.util.Map;

/** Makes the parts that remember terms and revisions forget them when the history restarts. */
record HistoryRestarts(
    ClusterContext context,
    EngineClient sessions,
    Gateway gateway,
    WriteLedger writes,
    ReplicatedSettings settings)
    implements ExternalCluster.HistoryListener {
  @Override
  public void onRestarted() {
    context.forgetLeaders();
    sessions.abandonSessions();
    gateway.forgetTerm();
    settings.onStoreReplaced();
  }

  @Override
  public void onResumed(long revision) {
    writes.onQuorumRecovered(revision, 0, Map.of());
  }
}
