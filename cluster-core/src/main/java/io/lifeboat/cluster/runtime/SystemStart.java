package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.membership.LeadershipTransfers;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings a cluster that has just started into the normal state of its system. */
record SystemStart(ClusterContext context, ClientPort clients) {
  private static final Logger LOG = LoggerFactory.getLogger(SystemStart.class);
  private static final int LEADER_TIMEOUTS = 10;
  private static final int TRIES = 5;

  /**
   * Moves the leader to the clients, and writes the system's keys. It never fails.
   *
   * @param isNew whether the cluster has no data yet
   */
  CompletableFuture<?> run(boolean isNew) {
    Map<String, String> keys = isNew ? context.system().keys() : Map.of();
    if (!context.system().hasSites() && keys.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return context
        .call(() -> moveLeader(TRIES))
        .thenCompose(_ -> context.call(this::reportLeader))
        .thenCompose(_ ->
            Futures.allOf(
                keys.entrySet().stream().map(key -> write(key.getKey(), key.getValue(), TRIES))));
  }

  private CompletableFuture<Outcome> reportLeader() {
    context.publish(new Fact.LeaderPlaced(), null);
    return Outcomes.ok();
  }

  private CompletableFuture<Void> moveLeader(int tries) {
    return context
        .waitUntil(
            context::hasReadyLeader, (long) LEADER_TIMEOUTS * context.config.electionTimeoutMs())
        .thenCompose(_ ->
            context
                .leader()
                .filter(_ -> tries > 0)
                .flatMap(leader -> context.state().sites().findNearerLeader(leader.node()))
                .map(node ->
                    transferTo(context.nodeHandle(node))
                        .thenCompose(_ -> context.call(() -> moveLeader(tries - 1))))
                .orElseGet(() -> CompletableFuture.completedFuture(null)));
  }

  /** The node may not have heard of the leader yet. */
  private CompletableFuture<?> transferTo(NodeHandle handle) {
    BooleanSupplier follows =
        () ->
            Optional.ofNullable(handle.runningProcess())
                .filter(NodeProcess::hasKnownLeader)
                .isPresent();
    return context
        .waitUntil(follows, context.config.electionTimeoutMs())
        .thenCompose(_ ->
            follows.getAsBoolean()
                ? new LeadershipTransfers(context).transferTo(handle)
                : Outcomes.ok());
  }

  private CompletableFuture<Void> write(String key, String value, int tries) {
    return clients
        .send(new ClientRequest.Put(key, value, RequestPriority.CRITICAL))
        .toCompletableFuture()
        .thenCompose(answer -> {
          if (answer instanceof ClientAnswer.Served) {
            return CompletableFuture.completedFuture(null);
          }
          if (tries == 1) {
            LOG.warn("The system's key {} may be missing: {}", key, answer);
            return CompletableFuture.completedFuture(null);
          }
          return context
              .call(() -> context.waitUntil(() -> false, context.config.electionTimeoutMs()))
              .thenCompose(_ -> write(key, value, tries - 1));
        });
  }
}
