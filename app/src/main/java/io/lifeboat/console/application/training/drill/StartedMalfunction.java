package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A malfunction that has started, according to the facts.
 *
 * @param diagnosedMicros when the trainee diagnosed it correctly; null until then
 */
public record StartedMalfunction(
    MalfunctionKind kind, List<NodeId> nodes, long atMicros, @Nullable Long diagnosedMicros) {
  public StartedMalfunction {
    nodes = List.copyOf(nodes);
  }

  /**
   * Whether this diagnosis is correct: the same kind and, where nodes are concerned, exactly the
   * same nodes.
   */
  boolean matches(MalfunctionKind said, List<NodeId> where) {
    return said == kind && (!kind.isNodeSpecific() || Set.copyOf(nodes).equals(Set.copyOf(where)));
  }

  StartedMalfunction withDiagnosisAt(long micros) {
    return diagnosedMicros != null ? this : new StartedMalfunction(kind, nodes, atMicros, micros);
  }
}
