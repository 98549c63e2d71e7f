package io.lifeboat.cluster.recovery;

import io.lifeboat.cluster.checksum.ReplicaTree;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.gateway.Gateway;
import io.lifeboat.cluster.keyvalue.MarkedState;
import io.lifeboat.cluster.keyvalue.ReplicaView;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.ClusterContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Compares the states of all running replicas at one index. A command without effect, the mark,
 * goes through the log. Each replica copies its entries when it applies the mark, and a separate
 * thread computes the digests from the copies, so that no replica waits. Marks bypass the gateway,
 * because they are not client operations.
 */
public final class DigestBarrier {
  private static final long ANSWER_LIMIT_MS = 5_000;

  /** A follower learns with the next heartbeat that the mark is committed. */
  private static final long ARRIVAL_LIMIT_MS = 2_000;

  private final ClusterContext context;
  private final Gateway.Sessions sessions;
  private final Executor digestExecutor;

  /**
   * The ids differ in every run on the same files, so that no old mark in the log is mistaken for a
   * new one.
   */
  private final AtomicLong lastId = new AtomicLong(System.currentTimeMillis() << 16);

  public DigestBarrier(ClusterContext context, Gateway.Sessions sessions, Executor digestExecutor) {
    this.context = context;
    this.sessions = sessions;
    this.digestExecutor = digestExecutor;
  }

  /**
   * The result of a mark.
   *
   * @param answer the result of the command
   * @param replicas the replicas that applied it in time
   * @param absent running replicas that did not; their states are not known
   */
  record MarkResult(
      OperationResult answer, Map<NodeId, ReplicaTree> replicas, List<NodeId> absent) {
    MarkResult {
      replicas = Map.copyOf(replicas);
      absent = List.copyOf(absent);
    }

    /** The log index of the mark, 0 when no replica applied it. */
    long index() {
      return replicas.values().stream().mapToLong(ReplicaTree::index).findAny().orElse(0);
    }

    ReplicaTree replica(NodeId node) {
      return Objects.requireNonNull(replicas.get(node));
    }
  }

  /** Can be called on any thread. Completes on another one. */
  CompletableFuture<MarkResult> mark() {
    long id = lastId.incrementAndGet();
    Map<NodeId, ReplicaView> probes = new TreeMap<>();
    context.replicas().forEach(replica -> probes.put(replica.node(), replica.probe()));
    Map<NodeId, CompletableFuture<MarkedState>> copies = new TreeMap<>();
    probes.forEach((node, probe) -> copies.put(node, probe.expectMark(id)));
    return Futures.allOf(probes.values().stream().map(ReplicaView::whenReceived))
        .exceptionally(ended -> null)
        .completeOnTimeout(null, ARRIVAL_LIMIT_MS, TimeUnit.MILLISECONDS)
        .thenCompose(waiting -> sessions.submit(new Operation.Mark(id), ANSWER_LIMIT_MS))
        .thenCompose(answer -> awaitReplicas(answer, copies).thenApply(arrived -> answer))
        .thenApplyAsync(
            answer -> {
              probes.values().forEach(probe -> probe.forgetMark(id));
              return computeResult(answer, probes, copies);
            },
            digestExecutor);
  }

  /** A correction shows with the next entry, which an idle cluster would never apply. */
  private void correctDigest(ReplicaView probe, long error) {
    if (error != 0) {
      probe.correctDigest(error);
      var _ =
          probe
              .whenReceived()
              .thenCompose(
                  received ->
                      sessions.submit(
                          new Operation.Mark(lastId.incrementAndGet()), ANSWER_LIMIT_MS));
    }
  }

  private static CompletableFuture<?> awaitReplicas(
      OperationResult answer, Map<NodeId, CompletableFuture<MarkedState>> copies) {
    if (answer instanceof OperationResult.Fail) {
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.allOf(copies.values().toArray(CompletableFuture[]::new))
        .completeOnTimeout(null, ARRIVAL_LIMIT_MS, TimeUnit.MILLISECONDS);
  }

  private MarkResult computeResult(
      OperationResult answer,
      Map<NodeId, ReplicaView> probes,
      Map<NodeId, CompletableFuture<MarkedState>> copies) {
    Map<NodeId, ReplicaTree> replicas = new TreeMap<>();
    copies.forEach(
        (node, copy) -> {
          if (copy.isDone()) {
            ReplicaTree tree = ReplicaTree.of(copy.join());
            ReplicaView probe = Objects.requireNonNull(probes.get(node));
            correctDigest(probe, tree.digestError());
            tree.state().corruptedEntries().forEach(probe::reportCorruption);
            replicas.put(node, tree);
          }
        });
    List<NodeId> absent =
        copies.keySet().stream().filter(node -> !replicas.containsKey(node)).toList();
    return new MarkResult(answer, replicas, absent);
  }
}
