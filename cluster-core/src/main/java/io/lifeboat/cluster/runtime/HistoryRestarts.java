package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.degradation.control.DegradationController;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import io.lifeboat.cluster.workload.OperationRecorder;
import io.lifeboat.cluster.workload.WriteLedger;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Makes the parts that remember terms and revisions forget them when the history restarts, and
 * records the new state as a restore.
 */
record HistoryRestarts(
    ClusterContext context,
    EngineClient client,
    Gateway gateway,
    WriteLedger writes,
    OperationRecorder operations,
    DegradationController degradation)
    implements ExternalCluster.HistoryListener {
  @Override
  public void onRestarted() {
    context.forgetLeaders();
    client.abandonSessions();
    gateway.forgetTerm();
    degradation.onStoreReplaced();
  }

  @Override
  public Set<String> keys() {
    Set<String> keys = new HashSet<>(writes.writtenKeys());
    keys.addAll(operations.followedKeys());
    return keys;
  }

  @Override
  public void onResumed(NodeId leader, Map<String, Versioned> found) {
    operations
        .recordRestore(
            found.entrySet().stream()
                .map(each -> new KeyValueEntry(each.getKey(), each.getValue()))
                .toList())
        .accept(new OperationResult.Ok(null, leader, 0));
    context.facts.offer(
        FactRecord.CONDUCTOR, new Fact.HistoryResumed(writes.onHistoryRestarted(found)));
  }
}
