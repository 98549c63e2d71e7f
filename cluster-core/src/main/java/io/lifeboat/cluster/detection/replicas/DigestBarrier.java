package io.lifeboat.cluster.detection.replicas;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.storage.keyvalue.ReplicaView;
import io.lifeboat.cluster.storage.keyvalue.StateAtMark;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/**
 * Compares the states of all running replicas at one index. A command without effect, the mark,
 * goes through the log. Each replica copies its entries when it applies the mark, and another
 * thread of its process computes digests from the copy, so that no replica waits. Entries are read
 * only where the digests differ. Marks bypass the gateway, because they are not client operations.
 */
public final class DigestBarrier {
  private static final long ANSWER_LIMIT_MS = 5_000;

  /** A follower learns with the next heartbeat that the mark is committed. */
  private static final long ARRIVAL_LIMIT_MS = 2_000;

  private final ClusterContext context;
  private final Gateway.Sessions sessions;
  private final ReplicaArbiter arbiter;
  private final Executor digestExecutor;

  /**
   * The ids differ in every run on the same files, so that no old mark in the log is mistaken for a
   * new one.
   */
  private final AtomicLong lastId;

  public DigestBarrier(
      ClusterContext context,
      Gateway.Sessions sessions,
      ReplicaArbiter arbiter,
      Executor digestExecutor) {
    this.arbiter = arbiter;
    this.context = context;
    this.lastId = new AtomicLong(context.environment.millis() << 16);
    this.sessions = sessions;
    this.digestExecutor = digestExecutor;
  }

  /** Can be called on any thread. Completes on another one. The caller closes the result. */
  public CompletableFuture<MarkResult> mark() {
    long id = lastId.incrementAndGet();
    Map<NodeId, ReplicaView> probes = new TreeMap<>();
    context.replicas().forEach(replica -> probes.put(replica.node(), replica.probe()));
    Map<NodeId, CompletableFuture<StateAtMark>> copies = new TreeMap<>();
    probes.forEach((node, probe) -> copies.put(node, probe.expectMark(id).thenApply(copy -> copy)));
    Runnable forget = () -> probes.values().forEach(probe -> probe.forgetMark(id));
    return untilArrivalLimit(
            Futures.allOf(probes.values().stream().map(ReplicaView::whenReceived))
                .exceptionally(ended -> null))
        .thenCompose(waiting -> sessions.submit(new Operation.Mark(id), ANSWER_LIMIT_MS))
        .thenCompose(answer -> awaitReplicas(answer, copies).thenApply(arrived -> answer))
        .thenComposeAsync(
            answer -> {
              Map<NodeId, StateAtMark> states = successful(copies);
              return readTrees(states, probes)
                  .thenApply(trees ->
                      new MarkResult(
                          answer,
                          trees,
                          List.copyOf(Sets.difference(probes.keySet(), trees.keySet())),
                          states,
                          forget));
            },
            digestExecutor)
        .whenComplete((_, error) -> {
          if (error != null) {
            forget.run();
          }
        });
  }

  /** A correction shows with the next entry, which an idle cluster would never apply. */
  private void correctDigest(ReplicaView probe, long error) {
    if (error != 0) {
      probe.correctDigest(error);
      var _ =
          probe
              .whenReceived()
              .thenCompose(received ->
                  sessions.submit(new Operation.Mark(lastId.incrementAndGet()), ANSWER_LIMIT_MS));
    }
  }

  private CompletableFuture<?> awaitReplicas(
      OperationResult answer, Map<NodeId, CompletableFuture<StateAtMark>> copies) {
    if (answer instanceof OperationResult.Fail) {
      return CompletableFuture.completedFuture(null);
    }
    return untilArrivalLimit(Futures.allOf(copies.values().stream()));
  }

  private CompletableFuture<Void> untilArrivalLimit(CompletableFuture<Void> arrived) {
    return context.environment.completeOnTimeout(
        arrived, null, Duration.ofMillis(ARRIVAL_LIMIT_MS));
  }

  private CompletableFuture<Map<NodeId, ReplicaTree>> readTrees(
      Map<NodeId, StateAtMark> states, Map<NodeId, ReplicaView> probes) {
    return askEach(states, (_, state) -> state.summarize(digestExecutor).thenApply(ReplicaTree::of))
        .thenComposeAsync(
            trees -> {
              trees.forEach(
                  (node, tree) -> reportDamage(Objects.requireNonNull(probes.get(node)), tree));
              Set<Integer> leaves = arbiter.leavesToRead(trees.values());
              return leaves.isEmpty()
                  ? CompletableFuture.completedFuture(trees)
                  : askEach(
                      trees,
                      (node, tree) ->
                          Objects.requireNonNull(states.get(node))
                              .read(leaves, digestExecutor)
                              .thenApply(tree::withEntries));
            },
            digestExecutor);
  }

  private void reportDamage(ReplicaView probe, ReplicaTree tree) {
    correctDigest(probe, tree.summary().digestError());
    tree.summary().corruptedEntries().forEach(probe::reportCorruption);
  }

  /** Leaves out the replicas that do not answer. */
  private static <T, R> CompletableFuture<Map<NodeId, R>> askEach(
      Map<NodeId, T> replicas, BiFunction<NodeId, T, CompletableFuture<R>> question) {
    Map<NodeId, CompletableFuture<R>> answers = new TreeMap<>();
    replicas.forEach((node, replica) -> answers.put(node, question.apply(node, replica)));
    return Futures.allOf(answers.values().stream()).handle((_, _) -> successful(answers));
  }

  private static <T> Map<NodeId, T> successful(Map<NodeId, CompletableFuture<T>> answers) {
    Map<NodeId, T> results = new TreeMap<>();
    answers.forEach((node, answer) -> {
      if (answer.state() == Future.State.SUCCESS) {
        results.put(node, answer.resultNow());
      }
    });
    return results;
  }
}
