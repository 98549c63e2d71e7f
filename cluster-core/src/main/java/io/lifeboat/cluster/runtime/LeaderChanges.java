package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.EngineClient;
import io.lifeboat.cluster.engine.LeaderListener;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.workload.WorkloadGenerator;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Passes on changes of leadership. The load starts when the first leader is ready and the other
 * nodes have started, and the stored settings decide. Thread-safe.
 */
final class LeaderChanges implements LeaderListener {
  private static final long FIRST_READ_TIMEOUT_MS = 5_000;
  private static final long STARTS_LIMIT_MS = 5_000;
  private static final long SETTINGS_LIMIT_MS = 60_000;

  private final ClusterContext context;
  private final EngineClient client;
  private final Gateway gateway;
  private final WorkloadGenerator workload;
  private final IdleMode idleMode;
  private final BooleanSupplier awaitsSettings;
  private final AtomicBoolean loadStarted = new AtomicBoolean();
  private volatile Consumer<NodeId> onWithheld = node -> {};

  LeaderChanges(
      ClusterContext context,
      EngineClient client,
      Gateway gateway,
      WorkloadGenerator workload,
      IdleMode idleMode,
      BooleanSupplier awaitsSettings) {
    this.awaitsSettings = awaitsSettings;
    this.context = context;
    this.client = client;
    this.gateway = gateway;
    this.workload = workload;
    this.idleMode = idleMode;
  }

  @Override
  public void onElected(NodeId node, long term) {
    context.onLeaderElected(node, term);
    context.run(idleMode::wake);
    client.onElected(node, term);
  }

  @Override
  public void onReady(NodeId node, long term) {
    context.onLeaderReady(node, term);
    client.onReady(node, term);
    gateway.onLeaderReady();
    if (loadStarted.compareAndSet(false, true)) {
      // The first operation of a process is slow, which is not the cluster's fault.
      client
          .submit(new Operation.Get("first"), FIRST_READ_TIMEOUT_MS)
          .whenComplete((read, error) -> startLoad());
    }
  }

  @Override
  public void onLeadershipLost(NodeId node, long term) {
    context.onLeadershipLost(node, term);
    context.run(idleMode::wake);
    client.onLeadershipLost(node, term);
    gateway.reportTally();
  }

  /** Sets the listener for nodes with a damaged record, which runs on the conductor's thread. */
  void onWithheld(Consumer<NodeId> listener) {
    onWithheld = listener;
  }

  @Override
  public void onRecordWithheld(NodeId node) {
    context.run(() -> onWithheld.accept(node));
  }

  private void startLoad() {
    CompletableFuture<Void> nodes =
        context.call(() -> Futures.allOf(context.nodeHandles().stream().map(NodeHandle::started)));
    CompletableFuture<Void> started =
        context
            .environment
            .completeOnTimeout(nodes, null, Duration.ofMillis(STARTS_LIMIT_MS))
            .handle((_, _) -> null)
            .thenCompose(_ ->
                context.call(() ->
                    context.waitUntil(() -> !awaitsSettings.getAsBoolean(), SETTINGS_LIMIT_MS)));
    context.whenDone(started, (all, error) -> workload.apply(workload.settings()));
  }
}
