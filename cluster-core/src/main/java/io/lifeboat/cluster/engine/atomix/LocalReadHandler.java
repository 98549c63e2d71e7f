package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.engine.LocalReads;
import io.lifeboat.cluster.network.EndpointServices;
import io.lifeboat.cluster.storage.keyvalue.ReplicaProbe;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Answers reads from a replica's own state, without asking a leader. */
record LocalReadHandler(
    GuardedContext context, ReplicaProbe probe, RaftNodeMonitor monitor, long lastIndexAtStart) {
  void register(EndpointServices endpoint) {
    LocalReads.handlers(probe, this::hasAppliedStoredEntries)
        .forEach((type, answer) ->
            endpoint.messaging().registerHandler(type, (sender, key) -> serve(key, answer)));
  }

  /**
   * The request passes the Raft thread, so that a frozen node does not answer, and then waits for
   * the entries that are being applied.
   */
  private CompletableFuture<byte[]> serve(byte[] key, Function<byte[], byte[]> replica) {
    return CompletableFuture.supplyAsync(() -> key, context.getThreadContext())
        .thenApplyAsync(replica, context.getServiceManager().executor());
  }

  /** A leader may have removed some of the entries that the node started with. */
  private boolean hasAppliedStoredEntries() {
    long applied = context.getLastApplied();
    boolean hasNoState = probe.lastIndex() == 0 && applied <= context.getSnapshotStore().index();
    return !hasNoState
        && applied >= Math.min(lastIndexAtStart, monitor.lastReport().lastLogIndex());
  }
}
