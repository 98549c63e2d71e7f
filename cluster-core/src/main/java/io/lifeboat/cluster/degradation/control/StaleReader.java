package io.lifeboat.cluster.degradation.control;

import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.degradation.gateway.SafeCalls;
import io.lifeboat.cluster.engine.HedgedRead;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.network.ClusterNetwork;
import io.lifeboat.cluster.node.Replica;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads from replicas directly. It prefers those that the clients reach, and among them the one
 * that has applied the most entries. Replicas with known damage are skipped, and so are those that
 * are older than the policy allows. Thread-safe.
 */
public final class StaleReader implements Gateway.StaleReads {
  final ReplicaAges ages = new ReplicaAges();

  private final Supplier<List<Replica>> running;
  private final LocalReader asking;
  private final Predicate<NodeId> isDamaged;
  private final Predicate<NodeId> isReachable;
  private final Environment environment;
  private final LongSupplier nowMicros;
  private final AtomicInteger rotation = new AtomicInteger();
  private volatile long acceptedSinceMicros;

  /** See {@code EngineClient.localRead}. */
  @FunctionalInterface
  public interface LocalReader {
    CompletableFuture<OperationResult> ask(NodeId node, Operation read, long timeoutMs);
  }

  /** When the newest and the oldest replica that could answer were last known to be current. */
  record Freshness(long newestMicros, long oldestMicros) {}

  /**
   * @param running called for each read
   */
  public StaleReader(
      Supplier<List<Replica>> running,
      LocalReader asking,
      Predicate<NodeId> isDamaged,
      Predicate<NodeId> isReachable,
      Environment environment,
      LongSupplier nowMicros) {
    this.environment = environment;
    this.running = running;
    this.asking = asking;
    this.isDamaged = isDamaged;
    this.isReachable = isReachable;
    this.nowMicros = nowMicros;
  }

  private record Candidate(NodeId node, boolean reachable, long applied, long currentAtMicros) {}

  /** Skips the replicas that have not been current since this time; 0 accepts any age. */
  void acceptCurrentSince(long micros) {
    acceptedSinceMicros = micros;
  }

  /** If no replica could answer, both times are that of the newest data anywhere. */
  Freshness freshness() {
    LongSummaryStatistics times =
        candidates().stream()
            .filter(Candidate::reachable)
            .mapToLong(Candidate::currentAtMicros)
            .summaryStatistics();
    long newest = ages.currentAtMicros(Long.MAX_VALUE);
    return times.getCount() == 0
        ? new Freshness(newest, newest)
        : new Freshness(times.getMax(), times.getMin());
  }

  @Override
  public CompletableFuture<OperationResult> read(Operation read) {
    Map<NodeId, Long> currentAt = new LinkedHashMap<>();
    candidates().stream()
        .filter(each -> each.currentAtMicros >= acceptedSinceMicros)
        .forEach(each -> currentAt.put(each.node, each.currentAtMicros));
    return HedgedRead.from(
            environment,
            List.copyOf(currentAt.keySet()),
            isDamaged,
            ClusterNetwork.CLIENT_TIMEOUT_MS,
            (node, timeoutMs) -> SafeCalls.call(() -> asking.ask(node, read, timeoutMs)))
        .thenApply(result ->
            result instanceof OperationResult.Stale(Versioned entry, NodeId node, _)
                ? new OperationResult.Stale(
                    entry, node, (nowMicros.getAsLong() - currentAt.getOrDefault(node, 0L)) / 1_000)
                : result);
  }

  /** Replicas with the same index take turns. */
  private List<Candidate> candidates() {
    List<Candidate> candidates = new ArrayList<>();
    for (Replica replica : running.get()) {
      NodeId node = replica.node();
      if (!isDamaged.test(node)) {
        long applied = replica.probe().lastIndex();
        candidates.add(
            new Candidate(node, isReachable.test(node), applied, ages.currentAtMicros(applied)));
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
