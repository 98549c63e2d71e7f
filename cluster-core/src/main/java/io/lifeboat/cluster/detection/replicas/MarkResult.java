package io.lifeboat.cluster.detection.replicas;

import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.keyvalue.LeafDigests;
import io.lifeboat.cluster.storage.keyvalue.StateAtMark;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.ExecutionException;

/**
 * The result of a mark. The replicas keep their states until it is closed.
 *
 * @param answer the result of the command
 * @param replicas the replicas that applied it and answered in time
 * @param absent running replicas that did not; their states are not known
 */
public record MarkResult(
    OperationResult answer,
    Map<NodeId, ReplicaTree> replicas,
    List<NodeId> absent,
    Map<NodeId, StateAtMark> states,
    Runnable forget)
    implements AutoCloseable {

  /** The log index of the mark, 0 when no replica applied it. */
  public long index() {
    return replicas.values().stream().mapToLong(ReplicaTree::index).findAny().orElse(0);
  }

  public ReplicaTree replica(NodeId node) {
    return Objects.requireNonNull(replicas.get(node));
  }

  MarkResult withOnly(Map<NodeId, ReplicaTree> kept) {
    return new MarkResult(answer, kept, absent, states, forget);
  }

  /** Reads the whole state of a replica. This blocks for as long as the replica keeps sending. */
  public SortedMap<String, Versioned> readAll(NodeId node)
      throws InterruptedException, ExecutionException {
    return Environment.current()
        .get(Objects.requireNonNull(states.get(node)).read(LeafDigests.ALL, Runnable::run));
  }

  @Override
  public void close() {
    forget.run();
  }
}
