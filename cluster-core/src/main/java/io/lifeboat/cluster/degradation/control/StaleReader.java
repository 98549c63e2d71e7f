package io.lifeboat.cluster.degradation.control;

import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.degradation.gateway.SafeCalls;
import io.lifeboat.cluster.engine.HedgedRead;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.node.Replica;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads from replicas directly. It prefers those that the clients reach, and among them the one
 * that has applied the most entries. Replicas with known damage are skipped. Thread-safe.
 */
public final class StaleReader implements Gateway.StaleReads {

  private final Supplier<List<Replica>> running;
  private final LocalReader asking;
  private final Predicate<NodeId> isDamaged;
  private final Predicate<NodeId> isReachable;
  private final AtomicInteger rotation = new AtomicInteger();

  /** See {@code EngineClient.localRead}. */
  @FunctionalInterface
  public interface LocalReader {
    CompletableFuture<OperationResult> ask(NodeId node, Operation read, long timeoutMs);
  }

  /**
   * @param running called for each read
   */
  public StaleReader(
      Supplier<List<Replica>> running,
      LocalReader asking,
      Predicate<NodeId> isDamaged,
      Predicate<NodeId> isReachable) {
    this.running = running;
    this.asking = asking;
    this.isDamaged = isDamaged;
    this.isReachable = isReachable;
  }

  private record Candidate(NodeId node, boolean reachable, long applied) {}

  @Override
  public CompletableFuture<OperationResult> read(Operation read) {
    return HedgedRead.from(
        candidates().stream().map(Candidate::node).toList(),
        ClusterNetwork.CLIENT_TIMEOUT_MS,
        (node, timeoutMs) -> SafeCalls.call(() -> asking.ask(node, read, timeoutMs)));
  }

  /** Replicas with the same index take turns. */
  private List<Candidate> candidates() {
    List<Candidate> candidates = new ArrayList<>();
    for (Replica replica : running.get()) {
      if (!replica.probe().isCorrupted() && !isDamaged.test(replica.node())) {
        candidates.add(
            new Candidate(
                replica.node(), isReachable.test(replica.node()), replica.probe().lastIndex()));
      }
    }
    if (!candidates.isEmpty()) {
      Collections.rotate(candidates, Math.floorMod(rotation.getAndIncrement(), candidates.size()));
    }
    candidates.sort(
        Comparator.comparing(Candidate::reachable)
            .thenComparingLong(Candidate::applied)
            .reversed());
    return candidates;
  }
}
