package io.lifeboat.cluster.degradation.control;

import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.engine.OperationResult.Reason;
import io.lifeboat.cluster.gateway.Gateway;
import io.lifeboat.cluster.gateway.SafeCalls;
import io.lifeboat.cluster.model.NodeId;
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
 * Reads from replicas directly: first from the one that has applied the most entries, then from the
 * next if it refuses or does not answer. Replicas with known damage are skipped. Thread-safe.
 */
public final class StaleReader implements Gateway.StaleReads {
  private static final long ATTEMPT_MS = 500;

  private final Supplier<List<Replica>> running;
  private final LocalReader asking;
  private final Predicate<NodeId> isDamaged;
  private final AtomicInteger turn = new AtomicInteger();

  /** See {@code EngineClient.localRead}. */
  @FunctionalInterface
  public interface LocalReader {
    CompletableFuture<OperationResult> ask(NodeId node, Operation read, long timeoutMs);
  }

  /**
   * @param running called for each read
   */
  public StaleReader(
      Supplier<List<Replica>> running, LocalReader asking, Predicate<NodeId> isDamaged) {
    this.running = running;
    this.asking = asking;
    this.isDamaged = isDamaged;
  }

  private record Candidate(NodeId node, long applied) {}

  @Override
  public CompletableFuture<OperationResult> read(Operation read) {
    return tryNextCandidate(read, candidates(), 0, Reason.NO_SOUND_REPLICA);
  }

  private CompletableFuture<OperationResult> tryNextCandidate(
      Operation read, List<Candidate> candidates, int from, Reason ifNone) {
    if (from >= candidates.size()) {
      return CompletableFuture.completedFuture(new OperationResult.Fail(ifNone));
    }
    return readFrom(candidates.get(from).node, read)
        .thenCompose(
            answer ->
                answer instanceof OperationResult.Stale
                    ? CompletableFuture.completedFuture(answer)
                    : tryNextCandidate(
                        read,
                        candidates,
                        from + 1,
                        needsLeader(answer) ? Reason.NO_LEADER : ifNone));
  }

  private static boolean needsLeader(OperationResult answer) {
    return answer instanceof OperationResult.Fail fail && fail.reason() == Reason.NO_LEADER;
  }

  /** If one replica fails, the next one may still answer. */
  private CompletableFuture<OperationResult> readFrom(NodeId node, Operation read) {
    return SafeCalls.call(() -> asking.ask(node, read, ATTEMPT_MS));
  }

  /** Replicas with the same index take turns. */
  private List<Candidate> candidates() {
    List<Candidate> candidates = new ArrayList<>();
    for (Replica replica : running.get()) {
      if (!replica.probe().isCorrupted() && !isDamaged.test(replica.node())) {
        candidates.add(new Candidate(replica.node(), replica.probe().lastIndex()));
      }
    }
    if (!candidates.isEmpty()) {
      Collections.rotate(candidates, Math.floorMod(turn.getAndIncrement(), candidates.size()));
    }
    candidates.sort(Comparator.comparingLong(Candidate::applied).reversed());
    return candidates;
  }
}
